/** Computes the statistics in the HTML report of a recording, such as elections and time without a leader. */

import type { RunSummary } from './summary.ts';

export type RunStatistics = Readonly<ReturnType<typeof runStatisticsOf>>;

export function runStatisticsOf(summary: RunSummary) {
  const { durationMs, terms, leaders, commits, events, isFromStart } = summary;
  const firstLeader = leaders.find(({ value }) => value !== null) ?? null;
  // Waiting for the first election is no outage.
  const leaderless = leaderlessDurations(summary, (isFromStart && firstLeader?.fromMs) || 0);
  const committedBefore = Math.max(
    commits[0]?.value ?? 0,
    isFromStart ? summary.inheritedIndex : 0,
  );
  const countOf = (kind: string) => events.filter(({ event }) => event.event === kind).length;
  return {
    durationMs,
    terms: terms.map(({ value }) => value).filter((term) => term > 0),
    /** The nodes that led and their total time as leader, longest first. */
    leaders: timesOfLeaders(leaders),
    campaigns: countOf('becameCandidate'),
    electionsWon: countOf('becameLeader'),
    /** The time from the start of the recording until there was a leader. Null if there never was one. */
    firstLeaderMs: firstLeader?.fromMs ?? null,
    /** The longest period without a leader, between the cluster's first leader and the death of its last node. */
    leaderlessMsMax: leaderless.reduce((most, ms) => Math.max(most, ms), 0),
    /** The total of those periods. */
    leaderlessMs: leaderless.reduce((sum, ms) => sum + ms, 0),
    /** The number of entries committed during the recording. */
    commits: Math.max(0, (commits.at(-1)?.value ?? 0) - committedBefore),
  };
}

/** Returns the length of each period without a leader from `sinceMs` on, ignoring the time after the last node died. */
function leaderlessDurations(summary: RunSummary, sinceMs: number): number[] {
  const lastRunningTimes = summary.lanes.map(
    ({ intervals }) => intervals.findLast(({ value }) => value.phase !== 'dead')?.toMs ?? 0,
  );
  const lastRunningMs = Math.max(0, ...lastRunningTimes);
  return summary.leaders
    .filter(({ value, fromMs }) => value === null && fromMs >= sinceMs && fromMs < lastRunningMs)
    .map(({ fromMs, toMs }) => Math.min(toMs, lastRunningMs) - fromMs);
}

function timesOfLeaders(leaders: RunSummary['leaders']): { node: string; ms: number }[] {
  const times = new Map<string, number>();
  for (const { value, fromMs, toMs } of leaders) {
    if (value !== null) times.set(value, (times.get(value) ?? 0) + (toMs - fromMs));
  }
  return [...times].map(([node, ms]) => ({ node, ms })).sort((a, b) => b.ms - a.ms);
}
