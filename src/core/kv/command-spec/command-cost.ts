/**
 * What a command declares about its cost. Every node must refuse the same writes and end the same scripts, so changing
 * the cost of a released command needs a new rule set (../rule-sets.ts).
 *
 * The spec's type requires a cost estimate. If expensive commands were named in a separate list, a forgotten command
 * would silently count as free.
 */

import type { Args } from '../arguments/arguments.ts';
import type { Store } from '../store/store.ts';

/** Estimates a command's cost before it runs, in visits. A visit touches one element, in about a microsecond. */
export type Estimate = (store: Store, args: Args) => number;

/** Counts the fields that a command will return from large stream entries. Returns Infinity above `countMax`. */
export type FieldCount = (store: Store, args: Args, countMax: number) => number;

export interface CommandCost {
  /**
   * Estimates how many collection elements the command reads, removes or returns (element-estimates.ts). Null declares
   * that its work is bounded by its arguments, however large the stored values are.
   */
  readonly elements: Estimate | null;
  /** Estimates of the extra running time for large values. They apply only if the rule set has `countsSizes`. */
  readonly sizes?: readonly Estimate[] | undefined;
  readonly fields?: FieldCount | undefined;
  /** Estimates how many names a lookup may compare when a stream's group or consumer has a very long name. */
  readonly namesakes?: Estimate | undefined;
  /** True if short arguments can add much data, as with COPY, so maxmemory is checked again at apply time. */
  readonly multiplies?: boolean;
  /** True if the command marks stream entries as pending (XREADGROUP), which is refused far above maxmemory. */
  readonly delivers?: boolean;
  /**
   * Traits that adjust how much of a script's CPU budget a call to this command uses. Without any, the call costs a
   * fixed amount plus an amount for each element stored at its keys.
   */
  readonly inScripts?: readonly ScriptTrait[];
  /** Overrides `usualSteps`, the number of Lua steps that a script is charged for calling this command. */
  readonly scriptSteps?: ((store: Store, args: Args, usualSteps: number) => number) | undefined;
}

/** Traits that decide how many Lua steps a script pays for a command: see commands/scripts/command-steps.ts. */
export type ScriptTrait =
  /** The command seeks directly into a collection, and touches only the elements that it returns. */
  | 'quick'
  /** The command touches only a few chunks of a long bitmap, so its cost does not depend on the bitmap's length. */
  | 'chunked'
  /** The command touches only a range of a string, which its `sizes` cover if the rule set has `chunksLongStrings`. */
  | 'ranged'
  /** The command searches or builds a collection, so each element costs far more than just reading it. */
  | 'thorough'
  /** The command only looks up or deletes keys, so a script is spared the extra CPU charge for modifying a value. */
  | 'lookUp'
  /** The command costs a script extra, because it walks a sorted set's two index trees or clones a collection. */
  | 'tree'
  /** The command searches a collection's tree once per argument, so each argument costs extra. */
  | 'searching'
  /** A calling script is charged for the `cost.elements` estimate, since key and reply sizes understate the work. */
  | 'estimated'
  /** The command picks random members, like SRANDMEMBER. A script that asks for many is charged in advance. */
  | 'drawing'
  /** The command takes tens of microseconds even on small values: GEO or float math, or building a collection. */
  | 'slow'
  /** The command returns a whole collection, so each element of a large one costs extra. */
  | 'listing'
  /** A SCAN-style command, which returns a whole listpack or intset regardless of COUNT. */
  | 'scanning'
  /** The command is a GEO search, which costs more with WITHCOORD because it must format coordinates. */
  | 'coordinates';
