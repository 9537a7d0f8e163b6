/**
 * What a command declares about its cost. Every node must refuse the same writes and end the same scripts, so changing
 * the cost of a released command needs a new rule set (../rule-sets.ts).
 */

import type { ByteString } from '../../base/index.js';
import type { Store } from '../store/store.js';

type Args = readonly ByteString[];

/** Estimates a number of visits before a command runs. A visit takes about a microsecond. */
export type Estimate = (store: Store, args: Args) => number;

/** Counts the fields of wide stream entries that a command returns: Infinity when there are more than `countMax`. */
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
  /** The names, other than keys, with which a very long argument may be compared. */
  readonly namesakes?: Estimate;
  /** True when the command can store far more than its arguments hold (growth.ts). */
  readonly multiplies?: boolean;
  /** True when it makes stream entries pending. It then needs memory, but still runs shortly beyond the limit. */
  readonly delivers?: boolean;
  /** How a call from a script differs from the default: a step per element of its keys, plus a fixed charge for a change. */
  readonly inScripts?: readonly ScriptTrait[];
  /** Replaces `usualSteps`, the steps for the call, its arguments and the contents of its keys. */
  readonly scriptSteps?: (store: Store, args: Args, usualSteps: number) => number;
}

/** commands/scripts/command-steps.ts has the price of each. */
export type ScriptTrait =
  /** Finds its place in a collection, and touches no more than it returns. */
  | 'quick'
  /** Touches only the chunks of a long bitmap that it names, as a Bloom filter does. */
  | 'chunked'
  /** Searches or builds a collection, which takes far longer than reading it. */
  | 'thorough'
  /** Only looks up or deletes keys. */
  | 'lookUp'
  /** Walks the two trees of a sorted set, or forks a collection. */
  | 'tree'
  /** Searches a tree for each of its arguments. */
  | 'searching'
  /** Its time follows from `elements`, not from its keys or its reply. */
  | 'estimated'
  /** Like `estimated` for a large count, because a reply of millions is built before the script sees it. */
  | 'drawing'
  /** Takes tens of microseconds even on small keys: it computes places or decimals, or builds collections. */
  | 'slow'
  /** Lists a whole collection. */
  | 'listing'
  /** Lists a compact collection whole, whatever its COUNT. */
  | 'scanning'
  /** Formats coordinates when it is given WITHCOORD. */
  | 'coordinates';
