/**
 * Keeps the events and the nodes of a lagging picture at the same moment. An event that the picture animates, such as a
 * vote or a commit, is told when it is drawn. Any other event is told in its turn, and its node changes with it.
 */

import {
  type ClusterEvent,
  type ClusterView,
  majority,
  type NodeReport,
  type NodeView,
} from '../../../../core/control/index.ts';
import { reportedTerm, Standings } from '../../../picture/index.ts';
import { runningNodes } from './earlier-state.ts';
import { electionTermOf } from './election.ts';

/** The picture never lags behind these events. */
const immediate =
  /^(started|restarted|killed|stopped|crashed|paused|resumed|removed|(link|disk)Changed)$/;

/** Returns the events of `shown`, and any later ones up to the latest fault or repair. */
export function eventsThroughFault(shown: ClusterView, actual: ClusterView): ClusterEvent[] {
  const fault = actual.events.findLast(({ event }) => immediate.test(event));
  const last = Math.max(fault?.order ?? 0, shown.events.at(-1)?.order ?? 0);
  return actual.events.filter(({ order }) => order <= last);
}

/** Returns the events to tell beside `drawn`, which include those that were told `before`. */
export function eventsToTell(
  drawn: ClusterView,
  actual: ClusterView,
  before: readonly ClusterEvent[],
): readonly ClusterEvent[] {
  const reached = orderReached(drawn, actual, before.at(-1)?.order ?? 0);
  // An election or a repair may overtake a write in the picture.
  const isOvertaken = ({ event, node, index = 0, order }: ClusterEvent) =>
    event === 'entryCommitted' &&
    runningNodes(drawn).some(({ id, report }) => id === node && report.commitIndex < index) &&
    before.every((one) => one.order !== order);
  const told = actual.events.filter((one) => one.order <= reached && !isOvertaken(one));
  // The story and the charts are built again for each new list.
  return told.every((event, at) => event === before[at]) ? before : told;
}

function orderReached(drawn: ClusterView, actual: ClusterView, toldOrder: number): number {
  const term = electionTermOf(actual);
  let [reached, isWaiting] = [toldOrder, false];
  for (const event of actual.events.filter(({ order }) => order > toldOrder)) {
    const node = drawn.nodes.find(({ id, state }) => id === event.node && state === 'running');
    // The picture has skipped whatever came before something that it shows.
    if (immediate.test(event.event) || (node?.report && isDrawn(event, node.report, term)))
      isWaiting = false;
    else if (node && isAwaited(event, node, term)) isWaiting = true;
    if (!isWaiting) reached = event.order;
  }
  return reached;
}

/** Whether a node is drawn as it was after `event`. Null if no transition shows the event. */
function isDrawn(event: ClusterEvent, report: NodeReport, electionTerm: number): boolean | null {
  const { event: type, term, index = 0, from, reason } = event;
  const isInTerm = report.term >= electionTerm;
  if (reason?.type === 'conflict') {
    const kept = reportedTerm(report, Number(from));
    return isInTerm && !reason.droppedTerms?.some((dropped) => dropped === kept);
  }
  if (type === 'entryCommitted') return report.commitIndex >= index;
  if (term !== electionTerm) return null;
  if (type === 'becameLeader') return isInTerm && report.role === 'leader';
  return type === 'becameCandidate' ? isInTerm : null;
}

/** True if `event` follows from a message that has yet to arrive in the picture. */
function isAwaited(event: ClusterEvent, { report, requests }: NodeView, term: number): boolean {
  const { event: type, index = 0, leader, reason } = event;
  if (!report) return false;
  if (isDrawn(event, report, term) === false || index > report.lastLogIndex) return true;
  if (type === 'clientAnswered')
    return requests?.notes.some(({ state }) => state === 'waiting') ?? false;
  if ((reason?.type === 'higherTerm' ? reason.term : event.term) !== term) return false;
  if (type === 'becamePreCandidate' || type === 'preVoteRefused') return false;
  return (leader ? report.lastLogTerm : report.term) < term;
}

/** Returns `drawn` with the events that are `told`, and each node as those events have left it. */
export function withEventsTold(
  drawn: ClusterView,
  actual: ClusterView,
  told: readonly ClusterEvent[],
): ClusterView {
  const [then, now] = [standingsAfter(told), standingsAfter(actual.events)];
  const nodes = drawn.nodes.map((node) => {
    const { id, report } = node;
    const real = actual.nodes.find((one) => one.id === id);
    if (!report || !real?.report) return node;
    const own = told.filter((event) => event.node === id);
    // Old events are evicted, so those that are left may not explain the node's state.
    const isExplained = now.of(id)?.term === real.report.term;
    const changed = isExplained ? withStanding(report, then.of(id), own) : report;
    return withUncertainReplies({ ...node, report: changed }, real, own);
  });
  return { ...drawn, nodes, events: told };
}

function standingsAfter(events: readonly ClusterEvent[]): Standings {
  const standings = new Standings();
  for (const event of events) standings.take(event);
  return standings;
}

const roles = ['follower', 'preCandidate', 'candidate', 'leader'] as const;

function withStanding(
  report: NodeReport,
  standing: ReturnType<Standings['of']>,
  own: readonly ClusterEvent[],
): NodeReport {
  const role = roles.find((one) => one === standing?.phase);
  const term = standing?.term as NodeReport['term'];
  if (!role || !report.voter || term < report.term) return report;
  if (role === report.role && term === report.term) return report;
  const latest = (types: RegExp) =>
    own.findLast((one) => one.term === term && types.test(one.event));
  const vote = latest(/votedFor|becameCandidate/);
  const change = latest(/becameFollower|becameLeader|steppedDown/);
  const isAsking = role === 'candidate' || role === 'preCandidate';
  const leader = role === 'leader' ? change?.node : change?.leader;
  return {
    ...{ ...report, role, term, peers: [], termStartIndex: null },
    votedFor: vote?.candidate ?? vote?.node ?? null,
    leader: isAsking ? null : (leader ?? null),
    votes: isAsking ? { granted: 1, needed: majority(report.voters.length) } : null,
  };
}

/** A client no longer waits once the story has said that a deposed leader answered UNCERTAIN. */
function withUncertainReplies(node: NodeView, real: NodeView, own: readonly ClusterEvent[]) {
  const { requests } = node;
  const last = own.findLast(({ event }) => event === 'clientAnswered' || event === 'becameLeader');
  if (!requests || last?.event !== 'clientAnswered' || node.report?.role === 'leader') return node;
  const notes = requests.notes.flatMap((note) => {
    if (note.state !== 'waiting' || !note.isWrite) return note;
    const now = real.requests?.notes.find(({ number }) => number === note.number);
    if (!now) return [];
    return now.state === 'uncertain' ? now : note;
  });
  return { ...node, requests: { ...requests, notes } };
}
