/** Finds the longest time without an acknowledged write, and how much of it the lack of a majority explains. */

import { type Status, serviceOf } from '../../core/control/index.ts';
import type { Operation } from '../../core/linearizability/index.ts';

export interface LongestGap {
  readonly longestMsWithoutWrite: number;
  /** For how much of that time no running voter was connected to a majority. 0 if a majority existed throughout. */
  readonly longestGapMsWithoutMajority: number;
}

/** Returns the sorted times at which writes were acknowledged. */
export function writeTimesNs(history: readonly Operation[]): number[] {
  const writes = history.filter(({ ok, op }) => ok === true && op !== 'get');
  return writes.map(({ endNs }) => endNs).sort((a, b) => a - b);
}

export class WriteGaps {
  /** The periods without a majority, at most one per fault. One that has not ended lasts until Infinity. */
  readonly #outages: { readonly fromNs: number; toNs: number }[] = [];

  /** Records whether any node could serve if it were the leader, and returns `status`. */
  observe(status: Status, nowNs: number): Status {
    // A majority that is slow or catching up does not excuse a gap.
    const nodes = status.nodes.map(({ unhealthy: _, ...node }) => node);
    const hasMajority = nodes.some(
      ({ id, voter, state }) =>
        voter &&
        state === 'running' &&
        serviceOf({ ...status, nodes, leader: id, speed: 1 }).isServing,
    );
    const last = this.#outages.at(-1);
    const isOpen = last?.toNs === Infinity;
    if (hasMajority && isOpen) last.toNs = nowNs;
    if (!hasMajority && !isOpen) this.#outages.push({ fromNs: nowNs, toNs: Infinity });
    return status;
  }

  /** Returns the longest gap between 0 and `endNs`, in whole ms. */
  longest(history: readonly Operation[], endNs: number): LongestGap {
    const timesNs = [...writeTimesNs(history).filter((timeNs) => timeNs < endNs), endNs];
    let gap = { fromNs: 0, toNs: 0 };
    for (const [at, toNs] of timesNs.entries()) {
      const fromNs = timesNs[at - 1] ?? 0;
      if (toNs - fromNs > gap.toNs - gap.fromNs) gap = { fromNs, toNs };
    }
    let outageNs = 0;
    for (const { fromNs, toNs } of this.#outages)
      outageNs += Math.max(0, Math.min(toNs, gap.toNs) - Math.max(fromNs, gap.fromNs));
    const longestMsWithoutWrite = Math.round((gap.toNs - gap.fromNs) / 1e6);
    return { longestMsWithoutWrite, longestGapMsWithoutMajority: Math.round(outageNs / 1e6) };
  }
}
