/**
 * What a command declares about its cost. Every node must refuse the same writes and end the same scripts, so changing
 * the cost of a released command needs a new rule set (../rule-sets.ts).
 */

import type { ByteString } from '../../base/index.js';
import type { Store } from '../store/store.js';

type Args = readonly ByteString[];

/** Estimates a command's cost before it runs, in visits. A visit touches one element, in about a microsecond. */
export type Estimate = (store: Store, args: Args) => number;

/** Counts the fields that a command will return from large stream entries. Returns Infinity above `countMax`. */
export type FieldCount = (store: Store, args: Args, countMax: number) => number;

export interface CommandCost {
  /**
   * The elements that the command reads, removes or returns (element-estimates.ts). Null declares that its work is
   * bounded by its arguments, however large its keys are.
   */
  readonly elements: Estimate | null;
  /** Estimates of work that grows with bytes (size-estimates.ts). Counted only if `RuleSet.countsSizes` is set. */
  readonly sizes?: readonly Estimate[];
  readonly fields?: FieldCount;
  /** Counts the stream group and consumer names that a lookup of a very long argument may have to compare. */
  readonly namesakes?: Estimate;
  /** True when a short command can store a lot of data, as COPY can. Memory is then rechecked on apply (growth.ts). */
  readonly multiplies?: boolean;
  /** True if the command adds pending stream entries, like XREADGROUP. It may run slightly over the memory limit. */
  readonly delivers?: boolean;
  /** Adjusts the cost in scripts. The default is one Lua step per element of the keys, plus a fixed charge. */
  readonly inScripts?: readonly ScriptTrait[];
  /** Computes a custom cost in Lua steps for a call from a script. `usualSteps` is the default that it replaces. */
  readonly scriptSteps?: (store: Store, args: Args, usualSteps: number) => number;
}

/** Traits that decide how many Lua steps a script pays for a command: see commands/scripts/command-steps.ts. */
export type ScriptTrait =
  /** The command seeks directly into a collection, and touches only the elements that it returns. */
  | 'quick'
  /** The command touches only the addressed chunks of a long bitmap, as in a Bloom filter lookup. */
  | 'chunked'
  /** The command searches or builds a collection, so each element costs far more than just reading it. */
  | 'thorough'
  /** The command only looks up or deletes keys, so scripts pay no surcharge for changing a value. */
  | 'lookUp'
  /** The command walks a sorted set's member and score trees, or makes a copy-on-write copy of a collection. */
  | 'tree'
  /** The command searches a collection's tree once per argument, so each argument costs extra. */
  | 'searching'
  /** Scripts pay for the command's `cost.elements` estimate, because key and reply sizes do not reflect its work. */
  | 'estimated'
  /** The command picks random members, as SRANDMEMBER does. A large count is charged before the reply is built. */
  | 'drawing'
  /** Takes tens of microseconds even on small keys: GEO or float arithmetic, or building a collection. */
  | 'slow'
  /** The command returns a whole collection, so each element of a large one costs extra. */
  | 'listing'
  /** A SCAN-style command, which returns a whole listpack or intset regardless of COUNT. */
  | 'scanning'
  /** The command is a GEO search, which costs more with WITHCOORD because it must format coordinates. */
  | 'coordinates';
