/**
 * Estimates for `cost.sizes` and `cost.namesakes`: what a command costs beyond the number of its arguments and elements,
 * such as their bytes or the consumers of a stream.
 */

import type { ByteString } from '../../base/index.js';
import { shardCount } from '../hashing/shards.js';
import type { Estimate } from '../spec/command-cost.js';
import type { Value } from '../store/store-snapshot.js';
import { textLengthOf, wholeBytesMax } from '../values/chunked-string.js';
import { Hash } from '../values/hash.js';
import { Stream } from '../values/stream.js';

type Args = readonly ByteString[];

/** How many bytes are handled in the time of a visit: read one by one, copied, or joined without a copy. */
export const scannedBytes = 256;
const copiedBytes = 1024;
const joinedBytes = 4096;
/** Searches in a tree compare a member with many others. */
const comparedBytes = 32;
/** An element of this size, with its overhead, is covered by its own visit. */
const shortElementBytes = 256;
/** A stream with so many groups and consumers is still copied or described in no time. */
const fewMembersMax = 16;
/** About the memory of one with a short name. One with a long name counts as several. */
const memberBytes = 320;
/** To decode or to encode the registers of one HyperLogLog. */
const registersVisits = 64;
/** How many fields of a stream entry are returned in the time of a visit. */
export const fieldsPerVisit = 4;

function sum<T>(items: readonly T[], count: (item: T) => number): number {
  return items.reduce((total, item) => total + count(item), 0);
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

/** A collection is forked when it gets another key or deadline. Only its trees are shared. */
function forked(value: Value): number {
  const isCompact = value instanceof Hash && value.encoding === 'listpack';
  return isCompact ? value.size / 32 : members(value);
}

/** A copy shares its bytes, but later commands and snapshots do not. Any single key can still be copied. */
export const copiedKey: Estimate = (store, args) =>
  Math.min(ofKey(0, bytesIn)(store, args) / copiedBytes, store.owner.rules.visitsMax / 2);

/** A write of bits cuts a long string into chunks, adds chunks up to its offset, and rewrites a chunk for each field. */
export const bitsWritten: Estimate = (store, args) => {
  const value = store.value(args[0] ?? '');
  const offsets = args.filter((_, at) => at === 1 || /^[iu]\d\d?$/.test(args[at - 1] ?? ''));
  const end = offsets.reduce((max, text) => Math.max(max, byteOfOffset(text)), textLengthOf(value));
  if (end <= wholeBytesMax) return (offsets.length - 1) * (1 + end / joinedBytes);
  const cut = typeof value === 'string' ? value.length / scannedBytes : 0;
  return cut + (end - textLengthOf(value)) / copiedBytes + 4 * offsets.length;
};

/** An offset after `#` counts fields, of at most 8 bytes. One that is no number, or too high, is refused. */
function byteOfOffset(text: ByteString): number {
  if (!/^#?\d{1,9}$/.test(text)) return 0;
  return Math.min(2 ** 26, text.startsWith('#') ? 8 * Number(text.slice(1)) : Number(text) / 8);
}

/** BITOP pads each source to the length of the longest. */
export const bitsCombined: Estimate = (store, [, , ...keys]) =>
  (keys.length * keys.reduce((max, key) => Math.max(max, textLengthOf(store.value(key))), 0)) /
  scannedBytes;

/** Decimal numbers are computed with all of their digits, also those that an exponent stands for. */
function digits(text: Value | undefined): number {
  if (typeof text !== 'string' || text.length > 2 * joinedBytes) return 0;
  return (text.length + Number(/e[+-]?(\d{1,4})\d?$/i.exec(text)?.[1] ?? 0)) / 12;
}

/** A difference looks for each member of the first set in all others. */
export function subtractedFrom(at: number): Estimate {
  return ofKey(at, (first, args) => (elementsIn(first) * Math.max(0, args.length - 8)) / 16);
}

/** The last of a repeated option holds, while element-estimates.ts reads the first. */
export function repeatedOptions(at: number): Estimate {
  return ofKey(at, (value, args) => {
    const options = args.filter((arg) => /^(count|limit|maxlen)$/i.test(arg));
    return new Set(options.map((word) => word.toLowerCase())).size < options.length
      ? elementsIn(value)
      : 0;
  });
}

/** A search for keys reads whole searchedMaps: the only one, or as many as it takes to find one key. */
export const searchedMaps: Estimate = ({ size, isSpread }) =>
  isSpread ? size / shardCount + shardCount / Math.max(1, size / 16) : size / 2;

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

/** A place is parsed and encoded, which takes several times as long as other arguments do. */
export const encodedPlaces: Estimate = (_, { length }) => Math.max(0, length - 16);

export const addedDigits: Estimate = (store, [key = '', delta]) =>
  digits(store.value(key)) + digits(delta);

export const addedFieldDigits: Estimate = (store, [key = '', name = '', delta]) => {
  const hash = store.value(key);
  return digits(hash instanceof Hash ? hash.get(name) : undefined) + digits(delta);
};

export const oneCounter: Estimate = () => registersVisits;

/** The registers of the result and of each HyperLogLog are both decoded and encoded. */
export const mergedCounters: Estimate = (store, args) =>
  2 * registersVisits * (1 + ofKeys(() => 1)(store, args));

/** A long argument is compared with each element of a list. */
export const comparedElements = ofKey(0, (list, args) => {
  const longest = args.reduce((max, { length }) => Math.max(max, length), 0);
  return longest < scannedBytes
    ? 0
    : Math.min(bytesIn(list), elementsIn(list) * longest) / joinedBytes;
});

/** The groups and consumers of the stream whose key is at a position. */
export function membersOfKey(at: number): Estimate {
  return ofKey(at, members);
}

export const membersOfFirstStream: Estimate = (store, args) =>
  membersOfKey(args.findLastIndex((arg) => /^streams$/i.test(arg)) + 1)(store, args);

export const describedMembers = ofKey(1, (value) => 2 * members(value));

/** Only the short form of XPENDING sums up the consumers. */
export const summedMembers = ofKey(0, (value, args) => (args.length === 2 ? members(value) : 0));
