/**
 * What a command declares about its cost. Every node must refuse the same writes and end the same scripts, so changing
 * the cost of a released command needs a new rule set (../rule-sets.ts).
 */

import type { ByteString } from '../../base/index.js';
import type { Store } from '../store/store.js';

type Args = readonly ByteString[];

/** Estimates a command's cost before it runs, in visits. A visit touches one element, in about a microsecond. */
export type Estimate = (store: Store, args: Args) => number;

/** Counts the fields that a command returns from many-field stream entries. Returns Infinity above `countMax`. */
export type FieldCount = (store: Store, args: Args, countMax: number) => number;

export interface CommandCost {
  /**
   * The elements that the command reads, removes or returns (element-estimates.ts). Null declares that its work is
   * bounded by its arguments, however large its keys are.
   */
  readonly elements: Estimate | null;
  /** Work that grows with bytes, not with elements (size-estimates.ts). Rule set 1 does not count it. */
  readonly sizes?: readonly Estimate[];
  readonly fields?: FieldCount;
  /** How many group and consumer names a very long argument may be compared with, in addition to keys. */
  readonly namesakes?: Estimate;
  /** True when the command can store far more than its arguments hold (growth.ts). */
  readonly multiplies?: boolean;
  /** True when the command makes stream entries pending. That needs memory, but may run slightly over the limit. */
  readonly delivers?: boolean;
  /** Adjusts the cost in scripts. The default is one Lua step per element of the keys, plus a fixed charge. */
  readonly inScripts?: readonly ScriptTrait[];
  /** Replaces `usualSteps`, the steps for the call, its arguments and the contents of its keys. */
  readonly scriptSteps?: (store: Store, args: Args, usualSteps: number) => number;
}

/** Traits that decide how many Lua steps a script pays for a command: see commands/scripts/command-steps.ts. */
export type ScriptTrait =
  /** The command seeks directly into a collection, and touches only the elements that it returns. */
  | 'quick'
  /** The command touches only the addressed chunks of a long bitmap, as in a Bloom filter lookup. */
  | 'chunked'
  /** Searches or builds a collection, which takes far longer than reading it. */
  | 'thorough'
  /** Only looks up or deletes keys. */
  | 'lookUp'
  /** The command walks the two trees of a sorted set, or makes a copy-on-write copy of a collection. */
  | 'tree'
  /** Searches a tree for each of its arguments. */
  | 'searching'
  /** The command's time depends on its `elements` estimate, not on the size of its keys or its reply. */
  | 'estimated'
  /** Picks random members. A large count is charged up front, like `estimated`, before the reply is built. */
  | 'drawing'
  /** Takes tens of microseconds even on small keys: GEO or float arithmetic, or building a collection. */
  | 'slow'
  /** Lists a whole collection. */
  | 'listing'
  /** A SCAN-style command, which returns a whole listpack or intset regardless of COUNT. */
  | 'scanning'
  /** Formats coordinates when it is given WITHCOORD. */
  | 'coordinates';
