/** Follows a cluster's leadership: who was able to lead, and when. */

import {
  type ClusterEvent,
  type ClusterView,
  majority,
  type NodeReport,
} from '../../core/control/index.ts';
import { reportedTerm } from './log-facts.ts';
import { changeLinks, inTime, type RoleHistory } from './role-history.ts';
import { Standings } from './standing.ts';

export interface Leader {
  readonly id: string;
  readonly term: number;
}

export interface LeaderChange {
  readonly t: number;
  readonly leader: Leader | null;
}

/** Appends a change, unless it changes nothing. With `isElected`, a gap parts two leaders even if none was observed. */
export function addChange(
  changes: LeaderChange[],
  { t, leader }: LeaderChange,
  isElected: boolean,
): void {
  const last = changes.at(-1);
  if (last && last.leader?.id === leader?.id && last.leader?.term === leader?.term) return;
  if (isElected && last?.leader && leader) changes.push({ t, leader: null });
  changes.push({ t, leader });
}

const isCut = ({ cut, drop }: ClusterEvent) => cut === true || drop === 1;

/** Returns the changes since the first known leader. One that is paused or reaches no majority counts as none. */
export function leaderChangesIn({ events, nodes }: ClusterView): LeaderChange[] {
  return leaderChangesOf(inTime(events), nodes);
}

/** Like `leaderChangesIn`, for more events than a view keeps. */
export function leaderChangesOf(
  events: RoleHistory['events'],
  nodes: ClusterView['nodes'],
): LeaderChange[] {
  const changes: LeaderChange[] = [];
  const standings = new Standings();
  const cuts = new Set<string>();
  let latest = null as Leader | null;
  const started = new Set(
    events.flatMap(({ event: { event, node } }) => (event === 'started' && node) || []),
  );
  let voters = new Set(nodes.map(({ id }) => id).filter((id) => !started.has(id)));
  const isServing = ({ id }: Leader) => {
    const reached = [...voters].filter((peer) => {
      const isDown = ['dead', 'paused'].includes(standings.of(peer)?.phase ?? '');
      return !isDown && !cuts.has(`${id} ${peer}`) && !cuts.has(`${peer} ${id}`);
    });
    return standings.of(id)?.phase === 'leader' && reached.length >= majority(voters.size);
  };
  for (const { t, event } of events) {
    const id = event.node;
    standings.take(event);
    changeLinks(cuts, event, isCut);
    if (id && event.event === 'started') voters.add(id);
    if (event.voters && id === latest?.id) voters = new Set(event.voters);
    latest = laterLeader(latest, id ?? '', standings);
    if (latest) addChange(changes, { t, leader: isServing(latest) ? latest : null }, true);
  }
  return changes;
}

function laterLeader(latest: Leader | null, id: string, standings: Standings): Leader | null {
  const { phase, term = 0 } = standings.of(id) ?? {};
  return phase === 'leader' && term >= (latest?.term ?? 0) ? { id, term } : latest;
}

/** True once a leader has applied all entries of earlier terms. Until then, its commitIndex and its keys may lag. */
export function isCaughtUp(report: NodeReport): boolean {
  const { lastApplied, termStartIndex, lastLogIndex, term } = report;
  return (
    lastApplied >= (termStartIndex ?? lastLogIndex) || reportedTerm(report, lastApplied) === term
  );
}

/** True if the events of two successive views do not overlap, as when a lesson has replaced the cluster. */
export function isAnotherCluster(
  before: ClusterView['events'],
  after: ClusterView['events'],
): boolean {
  const [last, first] = [before.at(-1), after[0]];
  return last !== undefined && (first === undefined || first.at > last.at);
}
