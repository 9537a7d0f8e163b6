/**
 * Cost estimates for the commands that read or change a part of a string, in visits of about a microsecond each. Before
 * `chunksLongStrings`, most of these commands were charged for the whole string.
 */

import type { ByteString } from '../../base/index.ts';
import type { Args } from '../arguments/arguments.ts';
import type { Estimate } from '../command-spec/command-cost.ts';
import type { Value } from '../store/store-snapshot.ts';
import { textLengthOf, wholeBytesMax } from '../values/chunked-string.ts';
import { copiedBytes, joinedBytes, scannedBytes } from './size-estimates.ts';

/** The cost of rewriting one chunk. */
const chunkVisits = 4;

export const noVisits: Estimate = () => 0;

/** Uses `estimate` if the rule set has `chunksLongStrings`, and `released` otherwise. */
export function sinceChunks(estimate: Estimate, released: Estimate): Estimate {
  return (store, args) => (store.owner.rules.chunksLongStrings ? estimate : released)(store, args);
}

/**
 * Estimates the time for `count` writes into a string, of which the last ends at byte `lastEnd`. For a long string this
 * covers splitting a plain string into chunks, padding it with zeros, and rewriting one chunk for each write.
 */
function writtenParts(value: Value | undefined, lastEnd: number, count: number): number {
  const length = textLengthOf(value);
  const end = Math.max(length, lastEnd);
  if (end <= wholeBytesMax) return (count - 1) * (1 + end / joinedBytes);
  const cut = typeof value === 'string' ? length / scannedBytes : 0;
  return cut + (end - length) / copiedBytes + chunkVisits * count;
}

/** The cost of APPEND, apart from that of its arguments. */
export const appendedPart: Estimate = (store, [key = '']) => writtenParts(store.value(key), 0, 1);

/** The cost of SETRANGE, apart from that of its arguments. */
export const overwrittenPart: Estimate = (store, [key = '', offset = '']) =>
  writtenParts(store.value(key), Math.min(2 ** 26, Number(offset) || 0), 1);

/** The cost of SETBIT or BITFIELD. */
export const bitsWritten: Estimate = (store, args) => {
  let [lastEnd, count] = [0, 0];
  for (let at = 1; at < args.length; at += 1) {
    if (at > 1 && !/^[iu]\d\d?$/.test(args[at - 1] as ByteString)) continue;
    lastEnd = Math.max(lastEnd, byteOfOffset(args[at] as ByteString));
    count += 1;
  }
  return writtenParts(store.value(args[0] ?? ''), lastEnd, count);
};

/** Converts a SETBIT or BITFIELD offset to bytes, or to 0 if invalid. A field index `#n` counts as 8n bytes. */
function byteOfOffset(text: ByteString): number {
  if (!/^#?\d{1,9}$/.test(text)) return 0;
  return Math.min(2 ** 26, text.startsWith('#') ? 8 * Number(text.slice(1)) : Number(text) / 8);
}

/** The cost of BITOP, which pads each source to the length of the longest. */
export const bitsCombined: Estimate = (store, [, , ...keys]) =>
  (keys.length * keys.reduce((max, key) => Math.max(max, textLengthOf(store.value(key))), 0)) /
  scannedBytes;

/** Builds the estimate for a command that reads the range whose start, end and unit are at `args[at]` and after it. */
export function readRange(at: number, bytesPerVisit: number): Estimate {
  return (store, args) =>
    bytesInRange(textLengthOf(store.value(args[0] ?? '')), args, at) / bytesPerVisit;
}

function bytesInRange(length: number, args: Args, at: number): number {
  const unitsPerByte = args[at + 2]?.toLowerCase() === 'bit' ? 8 : 1;
  const byteOf = (text: ByteString) => {
    const index = (Number(text) || 0) / unitsPerByte;
    return Math.min(length, Math.max(0, index < 0 ? length + index : index));
  };
  return Math.max(0, byteOf(args[at + 1] ?? '-1') - byteOf(args[at] ?? '0'));
}
