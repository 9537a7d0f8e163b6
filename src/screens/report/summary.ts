/**
 * Reduces a recording to time intervals of roles, terms, leaders, link faults and commits. run-statistics.ts derives
 * statistics from them, and report-page.ts renders them.
 */

import {
  type ClusterView,
  type EntryHistory,
  type EntryLifecycle,
  leaderOf,
  termOf,
} from '../../core/control/index.ts';
import type { Missed, Recording, TimedEvent } from '../../engines/recording/index.ts';
import {
  type Interval,
  IntervalBuilder,
  isSameStanding,
  leaderChangesOf,
  phaseOf,
  type RoleHistory,
  type Standing,
} from '../picture/index.ts';
import { MachinePaths } from './machine-paths.ts';

/** A recorded run, with all times in milliseconds since the recording began. */
export interface RunSummary extends RoleHistory {
  readonly cluster: string;
  readonly startedAt: string;
  readonly durationMs: number;
  /** False if the cluster was already running when the recording began. */
  readonly isFromStart: boolean;
  /** The leader's id during each interval of time. Null while no leader could reach a majority, as on the timeline. */
  readonly leaders: readonly Interval<string | null>[];
  /** The last log index that the first leader inherited. After a restart, the commitIndex only returns to it. */
  readonly inheritedIndex: number;
  /** For each log index at which a node discarded an entry: who proposed the entry, and why it was lost. */
  readonly dropped: readonly EntryHistory[];
  readonly missed: Missed;
  readonly paths: MachinePaths;
}

export function summarize(recording: Recording): RunSummary {
  const { head, durationMs } = recording;
  const sinceMs = Date.parse(head.startedAt);
  const isEarlier = ({ at }: { readonly at: string | null }) => Date.parse(at ?? '') < sinceMs;
  const { samples, events, dropped, missed, paths } = readThrough(recording);
  const first = recording.viewAt(0);
  // What happened before the recording tells who leads at its start, but is no part of the run.
  const earlier = first.events.filter(isEarlier).map((event) => ({ t: 0, event }));
  const changes = leaderChangesOf([...earlier, ...events], first.nodes);
  const wasDroppedInRun = ({ steps }: EntryLifecycle) =>
    steps.some((step) => step.type === 'dropped' && !isEarlier(step));
  return {
    cluster: head.cluster,
    startedAt: head.startedAt,
    durationMs,
    isFromStart: earlier.length === 0,
    lanes: [...samples.lanes]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([node, intervals]) => ({ node, intervals: intervals.finishAt(durationMs) })),
    terms: samples.terms.finishAt(durationMs),
    leaders: servingLeaders(samples.leaders.finishAt(durationMs), changes, durationMs),
    faultyLinks: samples.faultyLinks.finishAt(durationMs),
    commits: samples.commits.finishAt(durationMs),
    inheritedIndex: (samples.termStartIndex ?? 1) - 1,
    events,
    dropped: [...dropped.values()].filter(({ entries }) => entries.some(wasDroppedInRun)),
    missed,
    paths,
  };
}

function readThrough(recording: Recording) {
  const samples = new Samples();
  const events: TimedEvent[] = [];
  const dropped = new Map<number, EntryHistory>();
  const missed = { messages: 0, changes: 0 };
  const paths = new MachinePaths();
  let last: ClusterView | null = null;
  for (const moment of recording.moments()) {
    const { t, view } = moment;
    for (const event of moment.events) events.push(event);
    // The embedded recording also holds the events from before its start.
    paths.collect(view, last ? moment.events.map(({ event }) => event) : view.events);
    missed.messages += moment.missed?.messages ?? 0;
    missed.changes += moment.missed?.changes ?? 0;
    if (view.nodes !== last?.nodes) samples.takeNodes(t, view);
    if (view.dropped !== last?.dropped)
      for (const history of view.dropped) dropped.set(history.index, history);
    samples.faultyLinks.record(t, view.links.length);
    last = view;
  }
  return { samples, events, dropped, missed, paths };
}

/** What the recorded views show over time. */
class Samples {
  readonly lanes = new Map<string, IntervalBuilder<Standing>>();
  readonly terms = new IntervalBuilder<number>();
  readonly leaders = new IntervalBuilder<string | null>();
  readonly faultyLinks = new IntervalBuilder<number>();
  readonly commits = new IntervalBuilder<number>();
  /** Where the term of the first leader begins in its log. */
  termStartIndex: number | null = null;

  takeNodes(t: number, view: ClusterView): void {
    const { terms, commits } = this;
    const leader = leaderOf(view);
    recordNodes(this.lanes, t, view);
    terms.record(t, Math.max(terms.latest ?? 0, termOf(view)));
    this.leaders.record(t, leader?.id ?? null);
    commits.record(t, Math.max(commits.latest ?? 0, commitIndexOf(view)));
    this.termStartIndex ??= leader?.report?.termStartIndex ?? null;
  }
}

/** Events say best who could lead. The `sampled` views cover the time before that, and Redis, which has no such events. */
function servingLeaders(
  sampled: RunSummary['leaders'],
  changes: ReturnType<typeof leaderChangesOf>,
  durationMs: number,
): RunSummary['leaders'] {
  const leaders = new IntervalBuilder<string | null>();
  const untilMs = changes[0]?.t ?? durationMs;
  for (const { fromMs, value } of sampled) if (fromMs < untilMs) leaders.record(fromMs, value);
  for (const { t, leader } of changes) leaders.record(t, leader?.id ?? null);
  return leaders.finishAt(durationMs);
}

function recordNodes(
  lanes: Map<string, IntervalBuilder<Standing>>,
  t: number,
  { nodes }: ClusterView,
) {
  for (const [id, lane] of lanes) if (!nodes.some((node) => node.id === id)) lane.end(t);
  for (const node of nodes) {
    const lane = lanes.get(node.id) ?? new IntervalBuilder(isSameStanding);
    lanes.set(node.id, lane);
    lane.record(t, { phase: phaseOf(node), term: node.report?.term ?? lane.latest?.term ?? 0 });
  }
}

function commitIndexOf({ nodes }: ClusterView): number {
  return Math.max(0, ...nodes.map(({ report }) => report?.commitIndex ?? 0));
}
