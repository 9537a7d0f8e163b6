/**
 * Cost estimates for work that argument and element counts miss, such as long values or a stream's consumers. They are
 * used as `cost.sizes` and `cost.namesakes`, and are measured in visits of about a microsecond each.
 */

import type { Args } from '../arguments/arguments.ts';
import type { Estimate } from '../command-spec/command-cost.ts';
import { shardCount } from '../hashing/shards.ts';
import type { RuleSet } from '../rule-sets.ts';
import type { Value } from '../store/store-snapshot.ts';
import { textLengthOf } from '../values/chunked-string.ts';
import { Hash } from '../values/hash.ts';
import { Stream } from '../values/stream.ts';

/** How many bytes a command can scan, copy or concatenate, respectively, in about a microsecond. */
export const scannedBytes = 256;
export const copiedBytes = 1024;
export const joinedBytes = 4096;
/** Searching a tree for a member takes about one more microsecond for every this many bytes in the member. */
const comparedBytes = 32;
/** Collection elements add to a command's estimated running time if their average memory use exceeds this. */
const shortElementBytes = 256;
/** A stream's groups and consumers add to a command's estimated running time only beyond this number. */
const fewMembersMax = 16;
/** The typical size of a stream's group or consumer, used to estimate how many there are from their total memory. */
const memberBytes = 320;
/** The cost of decoding or encoding the registers of one HyperLogLog. */
const registersVisits = 64;
/** Returning this many fields of a stream entry costs one visit (about a microsecond). */
export const fieldsPerVisit = 4;

function sum<T>(items: readonly T[], count: (item: T) => number): number {
  let total = 0;
  for (let at = 0; at < items.length; at += 1) total += count(items[at] as T);
  return total;
}

function ofKey(at: number, count: (value: Value, args: Args) => number): Estimate {
  return (store, args) => {
    const value = store.value(args[at] ?? '');
    return value === undefined ? 0 : count(value, args);
  };
}

export function ofKeys(count: (value: Value) => number): Estimate {
  return (store, args) =>
    sum(args, (key) => {
      const value = store.value(key);
      return value === undefined ? 0 : count(value);
    });
}

function ofArguments(bytesPerVisit: number): Estimate {
  return (_, args) =>
    sum(args, ({ length }) => (length < scannedBytes ? 0 : length / bytesPerVisit));
}

function elementsIn(value: Value | undefined): number {
  return typeof value === 'object' && value.type !== 'string' ? value.size : 0;
}

function bytesIn(value: Value): number {
  return typeof value === 'string' ? value.length : value.usedBytes;
}

function longElements(value: Value): number {
  const size = elementsIn(value);
  return size === 0 ? 0 : Math.max(0, bytesIn(value) - size * shortElementBytes) / scannedBytes;
}

function members(value: Value): number {
  return value instanceof Stream ? Math.max(0, value.memberBytes / memberBytes - fewMembersMax) : 0;
}

/**
 * Estimates the time to clone a collection. Most data is shared with the clone and costs nothing. The exceptions are
 * the fields of a small hash, and the groups and consumers of a stream.
 */
function forked(value: Value): number {
  const isCompact = value instanceof Hash && value.encoding === 'listpack';
  return isCompact ? value.size / 32 : members(value);
}

/**
 * Estimates the cost of COPY from the value's size. The copy itself shares memory, but later commands and snapshots
 * must process both keys. The estimate is capped below the per-command limit, so that any key can be copied.
 */
export const copiedKey: Estimate = (store, args) =>
  Math.min(ofKey(0, bytesIn)(store, args) / copiedBytes, store.owner.rules.visitsMax / 2);

/** More zeros than an exponent can add to a valid number. */
const zerosMax = 9999;

/** Estimates the time that INCRBYFLOAT spends on a number, from its length when written without an exponent. */
function digits(text: Value | undefined, rules: RuleSet): number {
  if (typeof text !== 'string' || text.length > 2 * joinedBytes) return 0;
  const pattern = rules.readsNumbersAsC ? /[ep][+-]?0*(\d{1,5})$/i : /e[+-]?(\d{1,4})\d?$/i;
  // A binary exponent is charged like a decimal one, which errs on the high side.
  const zeros = Number(pattern.exec(text)?.[1] ?? 0);
  return (text.length + Math.min(zeros, zerosMax)) / 12;
}

/** The cost of SDIFF or ZDIFF, which looks up each member of the set at `args[at]` in all the other sets. */
export function subtractedFrom(at: number): Estimate {
  return ofKey(at, (first, args) => (elementsIn(first) * Math.max(0, args.length - 8)) / 16);
}

/**
 * Assumes that a command touches the whole collection if it repeats an option such as COUNT. The command obeys the last
 * occurrence, which the usual estimate of its elements may miss.
 */
export function repeatedOptions(at: number): Estimate {
  return ofKey(at, (value, args) => {
    const options = args.filter((arg) => /^(count|limit|maxlen)$/i.test(arg));
    return new Set(options.map((word) => word.toLowerCase())).size < options.length
      ? elementsIn(value)
      : 0;
  });
}

/**
 * Estimates the running time of SCAN or RANDOMKEY, which search one hash map after another for a key. Before rule set 8
 * they read each map whole.
 */
export const searchedMaps: Estimate = ({ size, isSpread, owner }) => {
  const emptyMaps = isSpread ? shardCount / Math.max(1, size / 16) : 0;
  if (owner.rules.scansByCount) return emptyMaps;
  return isSpread ? size / shardCount + emptyMaps : size / 2;
};

export const allMaps: Estimate = ({ isSpread }) => (isSpread ? shardCount / 4 : 0);

export const joinedText = ofKey(0, (value) => textLengthOf(value) / joinedBytes);
export const joinedChunks = ofKeys((value) =>
  typeof value === 'string' ? 0 : textLengthOf(value) / joinedBytes,
);
export const copiedText = ofKey(0, (value) => textLengthOf(value) / copiedBytes);
export const readTexts = ofKeys((value) => textLengthOf(value) / scannedBytes);
export const forkedKey = ofKey(0, forked);
export const longElementsOfKey = ofKey(0, longElements);
export const longElementsOfKeys = ofKeys(longElements);
export const comparedArguments = ofArguments(comparedBytes);
export const hashedArguments = ofArguments(scannedBytes / 2);

/** Estimates the extra time for GEO coordinates, which take several times longer to process than other arguments. */
export const encodedPlaces: Estimate = (_, { length }) => Math.max(0, length - 16);

export const addedDigits: Estimate = (store, [key = '', delta]) =>
  digits(store.value(key), store.owner.rules) + digits(delta, store.owner.rules);

export const addedFieldDigits: Estimate = (store, [key = '', name = '', delta]) => {
  const hash = store.value(key);
  const { rules } = store.owner;
  return digits(hash instanceof Hash ? hash.get(name) : undefined, rules) + digits(delta, rules);
};

export const oneCounter: Estimate = () => registersVisits;

/** The cost of PFCOUNT or PFMERGE: one decode and one encode for each input and for the result. */
export const mergedCounters: Estimate = (store, args) =>
  2 * registersVisits * (1 + ofKeys(() => 1)(store, args));

/** The cost of comparing a long argument with every element of a list. */
export const comparedElements = ofKey(0, (list, args) => {
  const longest = args.reduce((max, { length }) => Math.max(max, length), 0);
  return longest < scannedBytes
    ? 0
    : Math.min(bytesIn(list), elementsIn(list) * longest) / joinedBytes;
});

/** Builds a cost estimate from the number of groups and consumers of the stream at `args[at]`. */
export function membersOfKey(at: number): Estimate {
  return ofKey(at, members);
}

export const membersOfFirstStream: Estimate = (store, args) =>
  membersOfKey(args.findLastIndex((arg) => /^streams$/i.test(arg)) + 1)(store, args);

export const describedMembers = ofKey(1, (value) => 2 * members(value));

/** The cost of listing a stream's consumers, which only the summary form of XPENDING does. */
export const summedMembers = ofKey(0, (value, args) => (args.length === 2 ? members(value) : 0));
