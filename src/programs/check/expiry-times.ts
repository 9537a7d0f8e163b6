/**
 * Computes, from a run's history, the earliest and latest time at which each key with a TTL may expire. The latest time
 * counts only periods in which the cluster works normally: a key that falls due while there is no leader, or while the
 * cluster's clock is slowed, expires later.
 */

import type { Expiry, Operation } from '../../core/linearizability/index.ts';
import { writeTimesNs } from './write-gaps.ts';

/** A change in the speed of the cluster's clock at time `fromNs`. 1 is real time, and 0 is stopped. */
export interface SpeedChange {
  readonly fromNs: number;
  readonly speed: number;
}

/** The interval during which a fault was being injected or undone. */
export interface FaultChange {
  readonly fromNs: number;
  readonly toNs: number;
}

/** How early a key may expire. Keys expire by the leader's clock, which may jump this far ahead in a failover. */
const earlyMsMax = 500;
/** How late a key may expire after its deadline. */
const lateMsMax = 1000;
/** If no write is acknowledged for longer than this, the cluster may have had no leader. */
const pauseMsMax = 250;

/**
 * Adds to each write with a TTL the time window in which its key must expire. `speeds` lists the cluster's clock speeds
 * in order, from time 0. The clock counts as stopped while faults are injected or undone (`changes`), because forcing a
 * split vote (the `align` fault) briefly stops it.
 */
export function withExpiries(
  history: readonly Operation[],
  speeds: readonly SpeedChange[],
  changes: readonly FaultChange[] = [],
): Operation[] {
  const { acknowledgedNs, steadyNs } = steadyTimeOf(history, speeds, changes);
  return history.map((operation) => {
    const { ttlMs, startNs, endNs } = operation;
    if (ttlMs === undefined) return operation;
    const fromNs = earliestNs(startNs, startNs + (ttlMs - earlyMsMax) * 1e6, speeds);
    const steadyAtWriteNs = steadyNs[lowerBound(acknowledgedNs, endNs)] ?? Number.POSITIVE_INFINITY;
    const steadyWhenDueNs = steadyAtWriteNs + (ttlMs + lateMsMax) * 1e6;
    const toNs = acknowledgedNs[lowerBound(steadyNs, steadyWhenDueNs)] ?? null;
    return { ...operation, expiry: { fromNs, toNs } satisfies Expiry };
  });
}

/**
 * Returns the earliest time at which a key written at `startNs` may expire. That is `dueNs`, unless the cluster's clock
 * is stopped earlier: the clock never runs fast, but single-stepping can advance it by any amount.
 */
function earliestNs(startNs: number, dueNs: number, speeds: readonly SpeedChange[]): number {
  const stop = speeds.find(({ speed }, at) => {
    const endNs = speeds[at + 1]?.fromNs ?? Number.POSITIVE_INFINITY;
    return speed === 0 && endNs > startNs;
  });
  return Math.min(dueNs, Math.max(startNs, stop?.fromNs ?? dueNs));
}

/**
 * Measures healthy time: periods in which the cluster steadily acknowledged writes, with its clock at normal speed.
 * Returns the sorted times at which writes were acknowledged, and the total healthy time up to each of them.
 */
function steadyTimeOf(
  history: readonly Operation[],
  speeds: readonly SpeedChange[],
  changes: readonly FaultChange[],
) {
  const acknowledgedNs = writeTimesNs(history);
  let totalNs = 0;
  let at = 0;
  const steadyNs = acknowledgedNs.map((nowNs, write) => {
    const beforeNs = acknowledgedNs[write - 1] ?? 0;
    while ((speeds[at + 1]?.fromNs ?? Number.POSITIVE_INFINITY) <= beforeNs) at += 1;
    const isChanged = speeds[at]?.speed !== 1 || (speeds[at + 1]?.fromNs ?? nowNs) < nowNs;
    const isDisturbed = changes.some(({ fromNs, toNs }) => fromNs < nowNs && toNs > beforeNs);
    if (!isChanged && !isDisturbed && nowNs - beforeNs <= pauseMsMax * 1e6)
      totalNs += nowNs - beforeNs;
    return totalNs;
  });
  return { acknowledgedNs, steadyNs };
}

/** Returns the position of the first number in a sorted list that is at least `least`. */
function lowerBound(sorted: readonly number[], least: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((sorted[middle] ?? 0) < least) low = middle + 1;
    else high = middle;
  }
  return low;
}
