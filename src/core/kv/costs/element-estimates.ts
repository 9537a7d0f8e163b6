/**
 * Estimates how many collection elements a command will touch. An estimate may be too high, but not far too low,
 * because an unexpectedly slow command delays heartbeats. For streams see commands/streams/entry-estimates.ts.
 */

import type { ByteString } from '../../base/index.ts';
import type { Args } from '../arguments/arguments.ts';
import { type RangeKind, rangeOf } from '../arguments/ranges.ts';
import type { Estimate } from '../command-spec/command-cost.ts';
import { shardCount } from '../hashing/shards.ts';
import type { RuleSet } from '../rule-sets.ts';
import type { Store } from '../store/store.ts';
import type { Value } from '../store/store-snapshot.ts';
import { List, type Search } from '../values/list.ts';
import { SortedSet } from '../values/sorted-set.ts';

/** Reading this many bytes of a string costs as much as visiting one element of a collection. */
export const bytesPerVisit = 64;
/** Commands on a collection up to this size are assumed to touch every element: a finer estimate is not worth it. */
const wholeSizeMax = 1024;
/** An estimate may try a command on this many elements, and search a list for an element of up to this length. */
const probedElementsMax = 128;
const probedBytesMax = 4096;

/** Treats every argument as a key, and returns the total number of elements in their values. */
export function wholeKeys(store: Store, args: Args): number {
  let visits = 0;
  for (const key of args) visits += sizeOf(store.value(key));
  return visits;
}

export type SetOperation = 'union' | 'inter' | 'diff';

/**
 * Estimates the members that a set operation reaches in the keys that `sourcesIn` finds. An intersection walks its
 * smallest set, and a difference its first. Both only look those members up in the other sets.
 * @param endsWithin Tries whether the command reaches its LIMIT by walking at most `walkedMax` members.
 */
export function combinedMembers(
  operation: SetOperation,
  sourcesIn: (args: Args) => Args,
  endsWithin?: (store: Store, args: Args, walkedMax: number) => boolean,
): Estimate {
  return (store, args) => {
    if (operation === 'union' || !store.owner.rules.chargesReachedElements)
      return wholeKeys(store, args);
    const sizes = sourcesIn(args).map((key) => sizeOf(store.value(key)));
    const [first = 0] = sizes;
    const walked = operation === 'diff' ? first : sizes.reduce((a, b) => Math.min(a, b), first);
    const probed = Math.floor(probedElementsMax / sizes.length);
    if (walked > probedElementsMax && endsWithin?.(store, args, probed)) return probedElementsMax;
    return sizes.reduce((sum, size) => sum + Math.min(size, walked), 0);
  };
}

/** Returns a function that finds the keys which follow the `numkeys` argument at `args[at]`. */
export function countedKeys(at: number): (args: Args) => Args {
  return (args) => args.slice(at + 1, at + 1 + Number(args[at]));
}

export function sizeOf(value: Value | undefined): number {
  if (typeof value === 'string') return value.length / bytesPerVisit;
  if (value === undefined) return 0;
  return value.type === 'string' ? value.size / bytesPerVisit : value.size;
}

/** Estimates how many elements of its first key a command touches. `estimate` is used only for large values. */
function ofOne(estimate: (value: Value, args: Args, rules: RuleSet) => number): Estimate {
  return (store, args) => {
    const value = store.value(args[0] ?? '');
    const size = sizeOf(value);
    if (value === undefined || size <= wholeSizeMax) return size;
    return Math.min(size, estimate(value, args, store.owner.rules));
  };
}

/** Estimates the elements that LPOP, SPOP and the like touch: the count after the key, which defaults to 1. */
export const countAfterKey = ofOne((_, [, count = 1]) => Number(count));

/** Estimates how many elements a command such as SRANDMEMBER returns. With a negative count, elements may repeat. */
export const drawnCount: Estimate = (store, args) => {
  const count = Number(args[1] ?? 1);
  return count < 0 && store.has(args[0] ?? '') ? -count : countAfterKey(store, args);
};

/** Estimates the elements that (B)LMPOP and (B)ZMPOP remove: their trailing COUNT option, which defaults to 1. */
export const poppedCount: Estimate = (store, args) =>
  args.at(-2)?.toLowerCase() === 'count'
    ? Math.min(wholeKeys(store, args), Number(args.at(-1)))
    : 1;

function afterWord(args: Args, word: string, distance = 1): ByteString | undefined {
  const at = args.findIndex((arg, index) => index > 0 && arg.toLowerCase() === word);
  return at < 0 ? undefined : args[at + distance];
}

/** Estimates how many elements a command touches from an option such as COUNT. `usual` is the option's default. */
export function upToOption(name: string, usual: number): Estimate {
  return ofOne((_, args) => Number(afterWord(args, name) ?? usual) || Number.POSITIVE_INFINITY);
}

/**
 * Estimates how many elements a search of a list compares. Queues mostly find theirs near an end, so the first few are
 * searched here. If they lack it, `whole` applies.
 */
export function searchedElements(
  searchOf: (args: Args, rules: RuleSet) => Search,
  whole: Estimate = wholeKeys,
): Estimate {
  return (store, args) => {
    const list = store.value(args[0] ?? '');
    const { rules } = store.owner;
    if (!rules.chargesReachedElements || !(list instanceof List) || list.size <= probedElementsMax)
      return whole(store, args);
    const search = searchOf(args, rules);
    const isShort = search.element.length <= probedBytesMax;
    const last = isShort ? list.find(search, probedElementsMax)[search.countMax - 1] : undefined;
    if (last === undefined) return whole(store, args);
    return search.end === 'left' ? last + 1 : list.size - last;
  };
}

function countRanked(size: number, first = '', last = ''): number {
  const rankOf = (text: ByteString) => (Number(text) < 0 ? size + Number(text) : Number(text));
  return Math.max(0, Math.min(size - 1, rankOf(last)) - Math.max(0, rankOf(first)) + 1);
}

export const inRankRange = ofOne((value, [, first, last]) =>
  countRanked(sizeOf(value), first, last),
);

/** Estimates how many elements LTRIM removes: those outside its index range. */
export const outsideRankRange = ofOne((value, [, first, last]) => {
  const size = sizeOf(value);
  return size - countRanked(size, first, last);
});

/** Builds an estimate of the members in a score or lexicographical range, whose bounds may be in either order. */
function ranged(kind: RangeKind): Estimate {
  return ofOne((set, args, rules) => {
    const [, first, last] = args;
    if (!(set instanceof SortedSet)) return 0;
    const limit = Number(afterWord(args, 'limit', 2) ?? -1);
    // Finding the range's ends would take longer than reading a few members.
    if (rules.chargesReachedElements && limit >= 0 && limit <= probedElementsMax) return limit;
    const lengths = [rangeOf(kind, rules, first, last), rangeOf(kind, rules, last, first)].map(
      (range) => {
        const { from, to } = range(set);
        return to - from;
      },
    );
    return Math.min(Math.max(...lengths), limit < 0 ? Number.POSITIVE_INFINITY : limit);
  });
}

export const inRangeOf: Readonly<Record<RangeKind, Estimate>> = {
  rank: inRankRange,
  score: ranged('score'),
  member: ranged('member'),
};

/** Estimates how many members ZRANGE returns. Its range is by rank unless BYSCORE or BYLEX is given. */
export const inChosenRange: Estimate = (store, args) => {
  const words = args.slice(3).map((word) => word.toLowerCase());
  if (words.includes('byscore')) return inRangeOf.score(store, args);
  return words.includes('bylex') ? inRangeOf.member(store, args) : inRankRange(store, args);
};

/** Returns the largest value of a COUNT option, which may be repeated, or 0. */
export function largestCount(args: Args): number {
  const countAt = (at: number) => (/^count$/i.test(args[at - 1] ?? '') && Number(args[at])) || 0;
  return args.reduce((max, _, at) => Math.max(max, countAt(at)), 0);
}

/** Estimates how many keys SCAN reads. Before rule set 8 this can exceed COUNT, as it reads whole hash maps. */
export const scannedKeys: Estimate = (store, args) => {
  if (store.owner.rules.scansByCount) return Math.min(store.size, largestCount(args));
  const count = Number(args[args.findIndex((arg) => arg.toLowerCase() === 'count') + 1]) || 0;
  return Math.min(store.size, count + store.size / shardCount);
};
