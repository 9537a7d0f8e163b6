/**
 * Computes which entries of a stream Redis would store together in one node, because trimming with `~` removes only
 * whole nodes. Nodes are not stored here. They follow from the entries alone, so a restored stream has the same ones.
 * Replay depends on the results, so any change needs a new rule set.
 */

import type { ByteString } from '../../base/index.ts';
import { parseInt64 } from '../numbers/integers.ts';
import type { StreamEntry } from './saved-stream.ts';
import { msOf, serialOf } from './stream-id.ts';

/** The defaults of Redis's `stream-node-max-entries` and `stream-node-max-bytes`. */
export const nodeEntriesMax = 100;
const nodeBytesMax = 4096;

/** A node is a listpack. Its header and end take 7 bytes, and two counters and a terminator take 2 each. */
const emptyNodeBytes = 13;
const flagsBytes = 2;

/** The signed widths in which a listpack stores an integer, with the bytes that each takes. */
const integerForms = [
  { bits: 13, bytes: 3 },
  { bits: 16, bytes: 4 },
  { bits: 24, bytes: 5 },
  { bits: 32, bytes: 6 },
].map(({ bits, bytes }) => ({ bound: 2 ** (bits - 1), bytes }));
const tinyIntegerMax = 127;
const tinyIntegerBytes = 2;
const int64Bytes = 10;

/** A string has its length before it, and its total size after it. Each takes a second byte above these values. */
const shortLengthMax = 63;
const shortSizeMax = 127;

export interface StreamNode {
  /** How many entries it holds. */
  readonly size: number;
  readonly bytes: number;
  /** True once an entry did not fit. */
  readonly isClosed: boolean;
}

export const emptyNode: StreamNode = { size: 0, bytes: emptyNodeBytes, isClosed: false };

/** Returns a node that starts with the entry `first`, after it has taken as many of the `next` entries as fit. */
export function filledNode(
  node: StreamNode,
  first: StreamEntry,
  next: Iterable<readonly StreamEntry[]>,
): StreamNode {
  let { size, bytes } = node;
  for (const part of next)
    for (const entry of part) {
      const fits = size < nodeEntriesMax && bytes + textBytesOf(entry) < nodeBytesMax;
      // An entry that is too large for any node gets one of its own.
      if (!fits) return { size: Math.max(1, size), bytes, isClosed: true };
      bytes += (size === 0 ? namesBytes(first) : 0) + entryBytes(entry, first);
      size += 1;
    }
  return { size, bytes, isClosed: false };
}

/** Adds up the lengths of an entry's fields. One with more fields than a node has bytes is too costly to measure. */
function textBytesOf({ fields }: StreamEntry): number {
  if (fields.length > nodeBytesMax) return nodeBytesMax;
  return fields.reduce((sum, { length }) => sum + length, 0);
}

/** Returns the size of an entry's field names, with their count. */
function namesBytes({ fields }: StreamEntry): number {
  let bytes = integerBytes(fields.length / 2);
  for (let at = 0; at < fields.length; at += 2) bytes += elementBytes(fields[at] ?? '');
  return bytes;
}

/** An entry stores its ID as the difference from the node's first, and omits its field names if they are the same. */
function entryBytes(entry: StreamEntry, first: StreamEntry): number {
  const { id, fields } = entry;
  const hasSameNames =
    fields.length === first.fields.length &&
    fields.every((field, at) => at % 2 === 1 || field === first.fields[at]);
  // An entry ends with the count of its elements, which include the flags and both parts of the ID.
  const elementCount = 3 + (hasSameNames ? fields.length / 2 : fields.length + 1);
  let bytes = flagsBytes + integerBytes(elementCount) + (hasSameNames ? 0 : namesBytes(entry));
  for (const partOf of [msOf, serialOf])
    bytes += integerBytes(Number(BigInt.asIntN(64, partOf(id) - partOf(first.id))));
  for (let at = 1; at < fields.length; at += 2) bytes += elementBytes(fields[at] ?? '');
  return bytes;
}

function elementBytes(text: ByteString): number {
  const integer = parseInt64(text);
  if (integer !== null) return integerBytes(Number(integer));
  const size = text.length + (text.length > shortLengthMax ? 2 : 1);
  return size + (size > shortSizeMax ? 2 : 1);
}

function integerBytes(value: number): number {
  if (value >= 0 && value <= tinyIntegerMax) return tinyIntegerBytes;
  return integerForms.find(({ bound }) => value >= -bound && value < bound)?.bytes ?? int64Bytes;
}
