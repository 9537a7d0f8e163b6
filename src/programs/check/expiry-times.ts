/**
 * Says when the keys of a run may expire, and by when they must have expired, from what its clients
 * saw. The cluster promises the second only while it works: a key that is due without a leader, or
 * while time runs slowly, expires afterwards.
 */

import type { Expiry, Operation } from '../../core/linearizability/index.js';

/** From `fromNs` on, the time of the cluster runs at `speed`. */
export interface SpeedChange {
  readonly fromNs: number;
  readonly speed: number;
}

/** From `fromNs` to `toNs` the cluster was told to break or to mend something. */
export interface FaultChange {
  readonly fromNs: number;
  readonly toNs: number;
}

/** The log time of a new leader may be ahead of the old one's by this much. */
const earlyMsMax = 500;
/** A key is gone within this time of its deadline. */
const lateMsMax = 1000;
/** A longer time without an acknowledged write may be one without a leader. */
const pauseMsMax = 250;

/**
 * Adds the `expiry` to each write with a lifetime. `speeds` begins at 0, and is in order. An alignment of
 * timers stops time for a moment, and so a change of the faults counts as a stop.
 */
export function withExpiries(
  history: readonly Operation[],
  speeds: readonly SpeedChange[],
  changes: readonly FaultChange[] = [],
): Operation[] {
  const steadyTime = new SteadyTime(history, speeds, changes);
  return history.map((operation) => {
    const { ttlMs, startNs, endNs } = operation;
    if (ttlMs === undefined) return operation;
    const fromNs = earliestNs(startNs, startNs + (ttlMs - earlyMsMax) * 1e6, speeds);
    const toNs = steadyTime.after(endNs, (ttlMs + lateMsMax) * 1e6);
    return { ...operation, expiry: { fromNs, toNs } satisfies Expiry };
  });
}

/** While time is stopped, steps may move it on by any amount. Otherwise it is never fast. */
function earliestNs(startNs: number, dueNs: number, speeds: readonly SpeedChange[]): number {
  const stop = speeds.find(({ speed }, at) => {
    const endNs = speeds[at + 1]?.fromNs ?? Number.POSITIVE_INFINITY;
    return speed === 0 && endNs > startNs;
  });
  return Math.min(dueNs, Math.max(startNs, stop?.fromNs ?? dueNs));
}

/** The time during which the cluster acknowledged writes without a pause, at normal speed. */
class SteadyTime {
  /** When writes were acknowledged, in order, and the steady time by then. */
  readonly #acknowledgedNs: readonly number[];
  readonly #steadyNs: number[] = [];

  constructor(
    history: readonly Operation[],
    speeds: readonly SpeedChange[],
    changes: readonly FaultChange[],
  ) {
    const writes = history.filter(({ ok, op }) => ok === true && op !== 'get');
    this.#acknowledgedNs = writes.map(({ endNs }) => endNs).sort((a, b) => a - b);
    let steadyNs = 0;
    let beforeNs = 0;
    let at = 0;
    for (const nowNs of this.#acknowledgedNs) {
      while ((speeds[at + 1]?.fromNs ?? Number.POSITIVE_INFINITY) <= beforeNs) at += 1;
      const isChanged = speeds[at]?.speed !== 1 || (speeds[at + 1]?.fromNs ?? nowNs) < nowNs;
      const isDisturbed = changes.some(({ fromNs, toNs }) => fromNs < nowNs && toNs > beforeNs);
      if (!isChanged && !isDisturbed && nowNs - beforeNs <= pauseMsMax * 1e6)
        steadyNs += nowNs - beforeNs;
      this.#steadyNs.push(steadyNs);
      beforeNs = nowNs;
    }
  }

  /** Returns when `durationNs` of steady time have passed since `sinceNs`; null if they have not. */
  after(sinceNs: number, durationNs: number): number | null {
    const first = lowerBound(this.#acknowledgedNs, sinceNs);
    const since = this.#steadyNs[first];
    if (since === undefined) return null;
    return this.#acknowledgedNs[lowerBound(this.#steadyNs, since + durationNs)] ?? null;
  }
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
