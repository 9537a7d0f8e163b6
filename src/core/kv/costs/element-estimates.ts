/**
 * Estimates for `cost.elements` that several commands share. An estimate may be too high, but not far too low, because
 * heartbeats wait for a long command (visits.ts). Those for streams are in commands/streams/foreseen-entries.ts.
 */

import type { ByteString } from '../../base/index.js';
import { type RangeKind, rangeOf } from '../arguments/ranges.js';
import { shardCount } from '../hashing/shards.js';
import type { Estimate } from '../spec/command-cost.js';
import type { Store } from '../store/store.js';
import type { Value } from '../store/store-snapshot.js';
import { SortedSet } from '../values/sorted-set.js';

type Args = readonly ByteString[];

/** How many bytes of a string are looked at in the time of one part of a collection. */
export const bytesPerVisit = 64;
/** A smaller collection is counted whole, since it takes longer to find out more. */
const wholeSizeMax = 1024;

/** Returns the number of parts that all keys among the arguments hold. */
export function wholeKeys(store: Store, args: Args): number {
  let visits = 0;
  for (const key of args) visits += sizeOf(store.value(key));
  return visits;
}

export function sizeOf(value: Value | undefined): number {
  if (typeof value === 'string') return value.length / bytesPerVisit;
  if (value === undefined) return 0;
  return value.type === 'string' ? value.size / bytesPerVisit : value.size;
}

/** Foresees a command on one collection. `foresee` is asked when it is large. */
function ofOne(foresee: (value: Value, args: Args) => number): Estimate {
  return (store, args) => {
    const value = store.value(args[0] ?? '');
    const size = sizeOf(value);
    if (value === undefined || size <= wholeSizeMax) return size;
    return Math.min(size, foresee(value, args));
  };
}

/** Pops and draws have their count behind the key; it is 1 where there is none. */
export const countAfterKey = ofOne((_, [, count = 1]) => Number(count));

/** A negative count draws the same members again and again. */
export const drawnCount: Estimate = (store, args) => {
  const count = Number(args[1] ?? 1);
  return count < 0 && store.has(args[0] ?? '') ? -count : countAfterKey(store, args);
};

/** LMPOP and its relatives end with their count, if they have one. */
export const poppedCount: Estimate = (store, args) =>
  args.at(-2)?.toLowerCase() === 'count'
    ? Math.min(wholeKeys(store, args), Number(args.at(-1)))
    : 1;

/** Returns what follows an option, or undefined. */
function afterWord(args: Args, word: string, distance = 1): ByteString | undefined {
  const at = args.findIndex((arg, index) => index > 0 && arg.toLowerCase() === word);
  return at < 0 ? undefined : args[at + distance];
}

/** A command that looks at as many parts as an option says, or at `usual`. */
export function upToOption(name: string, usual: number): Estimate {
  return ofOne((_, args) => Number(afterWord(args, name) ?? usual) || Number.POSITIVE_INFINITY);
}

/** Returns how many parts are within ranks, of which negative ones count from the end. */
function countRanked(size: number, first = '', last = ''): number {
  const rankOf = (text: ByteString) => (Number(text) < 0 ? size + Number(text) : Number(text));
  return Math.max(0, Math.min(size - 1, rankOf(last)) - Math.max(0, rankOf(first)) + 1);
}

export const inRankRange = ofOne((value, [, first, last]) =>
  countRanked(sizeOf(value), first, last),
);

/** LTRIM removes what is not within its ranks. */
export const outsideRankRange = ofOne((value, [, first, last]) => {
  const size = sizeOf(value);
  return size - countRanked(size, first, last);
});

/** Members of a sorted set by score or by name, from either end. */
function ranged(kind: RangeKind): Estimate {
  return ofOne((set, args) => {
    const [, first, last] = args;
    if (!(set instanceof SortedSet)) return 0;
    const limit = Number(afterWord(args, 'limit', 2) ?? -1);
    const lengths = [rangeOf(kind, first, last), rangeOf(kind, last, first)].map((range) => {
      const { from, to } = range(set);
      return to - from;
    });
    return Math.min(Math.max(...lengths), limit < 0 ? Number.POSITIVE_INFINITY : limit);
  });
}

export const inRangeOf: Readonly<Record<RangeKind, Estimate>> = {
  rank: inRankRange,
  score: ranged('score'),
  member: ranged('member'),
};

/** ZRANGE says by an option what its range is of. */
export const inChosenRange: Estimate = (store, args) => {
  const words = args.slice(3).map((word) => word.toLowerCase());
  if (words.includes('byscore')) return inRangeOf.score(store, args);
  return words.includes('bylex') ? inRangeOf.member(store, args) : inRankRange(store, args);
};

/** A SCAN takes at least the keys of one map (see keyspace.ts). */
export const scannedKeys: Estimate = (store, args) => {
  const count = Number(args[args.findIndex((arg) => arg.toLowerCase() === 'count') + 1]) || 0;
  return Math.min(store.size, count + store.size / shardCount);
};
