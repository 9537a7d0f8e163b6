/**
 * Cost estimates for work that argument and element counts miss, such as long values or a stream's consumers. They are
 * used as `cost.sizes` and `cost.namesakes`, and are measured in visits of about a microsecond each.
 */

import type { ByteString } from '../../base/index.js';
import type { Estimate } from '../command-spec/command-cost.js';
import { shardCount } from '../hashing/shards.js';
import type { Value } from '../store/store-snapshot.js';
import { textLengthOf, wholeBytesMax } from '../values/chunked-string.js';
import { Hash } from '../values/hash.js';
import { Stream } from '../values/stream.js';

type Args = readonly ByteString[];

/** How many bytes can be scanned, copied, or concatenated lazily in one visit (about a microsecond of work). */
export const scannedBytes = 256;
const copiedBytes = 1024;
const joinedBytes = 4096;
/** The bytes per visit (about a microsecond) for a tree search, which compares a member with many others. */
const comparedBytes = 32;
/** Elements up to this size, including overhead, cost nothing beyond the per-element charge. */
const shortElementBytes = 256;
/** A stream's first 16 groups and consumers are free, because copying or listing that few takes negligible time. */
const fewMembersMax = 16;
/** The typical memory of a stream's group or consumer. Dividing by it estimates their number from their memory. */
const memberBytes = 320;
/** The cost of decoding or encoding the registers of one HyperLogLog. */
const registersVisits = 64;
/** Returning this many fields of a stream entry costs one visit (about a microsecond). */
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

/** The cost of a copy-on-write copy of a collection. Only small hashes and a stream's groups and consumers count. */
function forked(value: Value): number {
  const isCompact = value instanceof Hash && value.encoding === 'listpack';
  return isCompact ? value.size / 32 : members(value);
}

/**
 * Charges COPY by size, because later commands and snapshots handle the shared bytes twice. The cap ensures that any
 * single key can still be copied.
 */
export const copiedKey: Estimate = (store, args) =>
  Math.min(ofKey(0, bytesIn)(store, args) / copiedBytes, store.owner.rules.visitsMax / 2);

/** The cost of SETBIT or BITFIELD: chunking a long string, padding to the offset, and rewriting a chunk per field. */
export const bitsWritten: Estimate = (store, args) => {
  const value = store.value(args[0] ?? '');
  const offsets = args.filter((_, at) => at === 1 || /^[iu]\d\d?$/.test(args[at - 1] ?? ''));
  const end = offsets.reduce((max, text) => Math.max(max, byteOfOffset(text)), textLengthOf(value));
  if (end <= wholeBytesMax) return (offsets.length - 1) * (1 + end / joinedBytes);
  const cut = typeof value === 'string' ? value.length / scannedBytes : 0;
  return cut + (end - textLengthOf(value)) / copiedBytes + 4 * offsets.length;
};

/** Converts a bit offset to bytes, assuming 8-byte fields for `#n`. Returns 0 for an offset that will be refused. */
function byteOfOffset(text: ByteString): number {
  if (!/^#?\d{1,9}$/.test(text)) return 0;
  return Math.min(2 ** 26, text.startsWith('#') ? 8 * Number(text.slice(1)) : Number(text) / 8);
}

/** The cost of BITOP, which pads each source to the length of the longest. */
export const bitsCombined: Estimate = (store, [, , ...keys]) =>
  (keys.length * keys.reduce((max, key) => Math.max(max, textLengthOf(store.value(key))), 0)) /
  scannedBytes;

/** The cost of an INCRBYFLOAT operand, which grows with its digits, including those implied by its exponent. */
function digits(text: Value | undefined): number {
  if (typeof text !== 'string' || text.length > 2 * joinedBytes) return 0;
  return (text.length + Number(/e[+-]?(\d{1,4})\d?$/i.exec(text)?.[1] ?? 0)) / 12;
}

/** The cost of SDIFF or ZDIFF, which looks up each member of the set at `args[at]` in all the other sets. */
export function subtractedFrom(at: number): Estimate {
  return ofKey(at, (first, args) => (elementsIn(first) * Math.max(0, args.length - 8)) / 16);
}

/** Charges for the whole collection if an option such as COUNT is repeated: other estimates miss its final value. */
export function repeatedOptions(at: number): Estimate {
  return ofKey(at, (value, args) => {
    const options = args.filter((arg) => /^(count|limit|maxlen)$/i.test(arg));
    return new Set(options.map((word) => word.toLowerCase())).size < options.length
      ? elementsIn(value)
      : 0;
  });
}

/** The cost of SCAN or RANDOMKEY, which read all of a small store, or whole shards until they find a key. */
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

/** The surcharge for GEO coordinates, which take several times longer to process than other arguments. */
export const encodedPlaces: Estimate = (_, { length }) => Math.max(0, length - 16);

export const addedDigits: Estimate = (store, [key = '', delta]) =>
  digits(store.value(key)) + digits(delta);

export const addedFieldDigits: Estimate = (store, [key = '', name = '', delta]) => {
  const hash = store.value(key);
  return digits(hash instanceof Hash ? hash.get(name) : undefined) + digits(delta);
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
