/** Builds a timeline of a cluster's roles, terms, link faults and commits, from a recording or a list of events. */

import type { ClusterEvent, ClusterView } from '../../core/control/index.ts';
import { isFaultyChange } from './event-marks.ts';
import { type Interval, IntervalBuilder } from './intervals.ts';
import { phaseOf } from './node-phase.ts';
import { isSameStanding, nodesNamedIn, type Standing, Standings } from './standing.ts';

export interface RoleHistory {
  /** Each node's role and term over time, ordered by id. Covers only the time in which it was a member. */
  readonly lanes: readonly {
    readonly node: string;
    readonly intervals: readonly Interval<Standing>[];
  }[];
  /** The highest term of any node, over time. It is 0 before the first election. */
  readonly terms: readonly Interval<number>[];
  /** The number of faulty links, counting each direction. */
  readonly faultyLinks: readonly Interval<number>[];
  /** The highest commitIndex of any node. */
  readonly commits: readonly Interval<number>[];
  readonly events: readonly { readonly t: number; readonly event: ClusterEvent }[];
}

/** Returns the history from the view's oldest event until `untilMs`. Times are Unix milliseconds. */
export function roleHistoryOf(view: ClusterView, untilMs: number): RoleHistory {
  const events = inTime(view.events);
  // Give the latest change at least 1 ms, so that it is visible while time is stopped.
  const toMs = Math.max(untilMs, (events.at(-1)?.t ?? 0) + 1);
  const faultyLinks = new IntervalBuilder<number>();
  const commits = new IntervalBuilder<number>();
  const links = new Set<string>();
  for (const { t, event } of events) {
    changeLinks(links, event);
    faultyLinks.record(t, links.size);
    if (event.event === 'entryCommitted') {
      commits.record(t, Math.max(commits.latest ?? 0, event.index ?? 0));
    }
  }
  return {
    ...standingsIn(view, events, toMs),
    faultyLinks: faultyLinks.finishAt(toMs),
    commits: commits.finishAt(toMs),
    events,
  };
}

function standingsIn(
  view: ClusterView,
  events: RoleHistory['events'],
  toMs: number,
): Pick<RoleHistory, 'lanes' | 'terms'> {
  const ids = view.nodes.map(({ id }) => id);
  const lanes = new Map(
    nodesNamedIn(ids, view.events).map((id) => [id, new IntervalBuilder(isSameStanding)]),
  );
  const terms = new IntervalBuilder<number>();
  const standings = new Standings();
  for (const { t, event } of events) {
    standings.take(event);
    const node = event.node ?? '';
    const standing = standings.of(node);
    if (standing) lanes.get(node)?.record(t, standing);
    else lanes.get(node)?.end(t);
    terms.record(t, Math.max(terms.latest ?? 0, standing?.term ?? 0));
  }
  // A node without events has had its current role for the whole period.
  for (const node of view.nodes.filter(({ id }) => !standings.of(id))) {
    const standing = { phase: phaseOf(node), term: node.report?.term ?? 0 };
    if (node.report) lanes.get(node.id)?.record(events[0]?.t ?? toMs, standing);
  }
  return {
    lanes: [...lanes].map(([node, lane]) => ({ node, intervals: lane.finishAt(toMs) })),
    terms: terms.finishAt(toMs),
  };
}

/** Makes event times non-decreasing. Each thread stamps its own events, so they can be slightly out of order. */
export function inTime(events: readonly ClusterEvent[]): RoleHistory['events'] {
  let t = 0;
  return events.map((event) => {
    t = Math.max(t, Date.parse(event.at));
    return { t, event };
  });
}

/** Applies an event to a set of faulty links, each written as "<from> <to>". */
export function changeLinks(
  faulty: Set<string>,
  change: ClusterEvent,
  isFaulty = isFaultyChange,
): void {
  const { event, node, from, to, oneWay } = change;
  if (event === 'removed') {
    for (const link of faulty) if (link.split(' ').includes(node ?? '')) faulty.delete(link);
  }
  if (event !== 'linkChanged') return;
  for (const link of oneWay ? [`${from} ${to}`] : [`${from} ${to}`, `${to} ${from}`]) {
    if (isFaulty(change)) faulty.add(link);
    else faulty.delete(link);
  }
}
