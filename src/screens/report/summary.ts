/**
 * Reduces a recording to time intervals of roles, terms, leaders, link faults and commits. run-statistics.ts derives
 * statistics from them, and report-page.ts renders them.
 */

import { type ClusterView, type EntryHistory, leaderOf, termOf } from '../../core/control/index.ts';
import type { Missed, Recording, TimedEvent } from '../../engines/recording/index.ts';
import {
  type Interval,
  IntervalBuilder,
  isSameStanding,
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
  /** The leader's id during each interval of time, or null while there was no leader. */
  readonly leaders: readonly Interval<string | null>[];
  /** For each log index at which a node discarded an entry: who proposed the entry, and why it was lost. */
  readonly dropped: readonly EntryHistory[];
  readonly missed: Missed;
  readonly paths: MachinePaths;
}

export function summarize(recording: Recording): RunSummary {
  const { head, durationMs } = recording;
  const lanes = new Map<string, IntervalBuilder<Standing>>();
  const terms = new IntervalBuilder<number>();
  const leaders = new IntervalBuilder<string | null>();
  const faultyLinks = new IntervalBuilder<number>();
  const commits = new IntervalBuilder<number>();
  const events: TimedEvent[] = [];
  const dropped = new Map<number, EntryHistory>();
  const missed = { messages: 0, changes: 0 };
  const paths = new MachinePaths();
  let last: ClusterView | null = null;
  for (const moment of recording.moments()) {
    const { t, view } = moment;
    for (const event of moment.events) events.push(event);
    paths.collect(
      view,
      moment.events.map(({ event }) => event),
    );
    missed.messages += moment.missed?.messages ?? 0;
    missed.changes += moment.missed?.changes ?? 0;
    if (view.nodes !== last?.nodes) {
      recordNodes(lanes, t, view);
      terms.record(t, Math.max(terms.latest ?? 0, termOf(view)));
      leaders.record(t, leaderOf(view)?.id ?? null);
      commits.record(t, Math.max(commits.latest ?? 0, commitIndexOf(view)));
    }
    if (view.dropped !== last?.dropped)
      for (const history of view.dropped) dropped.set(history.index, history);
    faultyLinks.record(t, view.links.length);
    last = view;
  }
  return {
    cluster: head.cluster,
    startedAt: head.startedAt,
    durationMs,
    lanes: [...lanes]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([node, intervals]) => ({ node, intervals: intervals.finishAt(durationMs) })),
    terms: terms.finishAt(durationMs),
    leaders: leaders.finishAt(durationMs),
    faultyLinks: faultyLinks.finishAt(durationMs),
    commits: commits.finishAt(durationMs),
    events,
    dropped: [...dropped.values()],
    missed,
    paths,
  };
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
