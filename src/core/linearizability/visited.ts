/** The memory of the search (search.ts): the configurations that it has tried. */

import type { MaybeApplied } from './maybe-applied.js';

/**
 * The search's memo of visited configurations (linearized operations plus the key's state). A configuration counts as
 * visited if it was reached before using a subset of the maybe-applied operations used now, because that visit had at
 * least the same options. This extends Lowe's memoization to operations that need not happen.
 */
export class Visited {
  /** The sets of maybe-applied operations that were used, by configuration. */
  readonly #used = new Map<string, (readonly MaybeApplied[])[]>();

  /**
   * Records a configuration; returns false if it was already visited. Operations that ended before `frontierNs` do not
   * count as used, because they can no longer be linearized anyway.
   */
  add(configuration: string, maybeApplied: readonly MaybeApplied[], frontierNs: number): boolean {
    const known = this.#used.get(configuration) ?? [];
    if (known.some((used) => used.every(({ isUsed }) => isUsed))) return false;
    const used = maybeApplied.filter(({ isUsed, endNs }) => isUsed && endNs >= frontierNs);
    this.#used.set(configuration, [...known, used]);
    return true;
  }
}
