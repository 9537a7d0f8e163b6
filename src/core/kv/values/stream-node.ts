/**
 * Computes which entries of a stream Redis would store together in one node, because trimming with `~` removes only
 * whole nodes. Replay depends on the results, so any change needs a new rule set.
 */

import type { ByteString } from '../../base/index.ts';
import { parseInt64 } from '../numbers/integers.ts';
import { msOf, serialOf } from './stream-id.ts';

export interface StreamEntry {
  readonly id: bigint;
  /** Alternating field names and values. */
  readonly fields: readonly ByteString[];
}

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

/** Redis only marks an entry as deleted, so that entry still takes room until its whole node is removed. */
export interface StreamNode {
  /** The IDs of the first and the last entry that were added, even if they have been deleted. */
  readonly firstId: bigint;
  readonly lastId: bigint;
  /** How many of its entries still exist. */
  readonly size: number;
  readonly addedCount: number;
  readonly bytes: number;
  /** The field names of the first entry that was added. Empty if that entry filled the node. */
  readonly names: readonly ByteString[];
}

/** Returns a new node that holds `entry`, however large that is. */
export function nodeOf(entry: StreamEntry): StreamNode {
  const { id, fields } = entry;
  const bytes = emptyNodeBytes + namesBytes(entry) + entryBytes(entry, id, true);
  const names = bytes < nodeBytesMax ? fields.filter((_, at) => at % 2 === 0) : [];
  return { firstId: id, lastId: id, size: 1, addedCount: 1, bytes, names };
}

/** Returns `node` with one more entry, or null if that does not fit. */
export function withEntry(node: StreamNode, entry: StreamEntry): StreamNode | null {
  const { firstId, size, addedCount, names } = node;
  if (addedCount >= nodeEntriesMax || node.bytes + textBytesOf(entry) >= nodeBytesMax) return null;
  const { id, fields } = entry;
  const hasSameNames =
    fields.length === 2 * names.length && names.every((name, at) => name === fields[2 * at]);
  const bytes = node.bytes + entryBytes(entry, firstId, hasSameNames);
  return { firstId, lastId: id, size: size + 1, addedCount: addedCount + 1, bytes, names };
}

/** A node of entries from before rule set 8, which recorded no nodes. It is worked out from the entries that are left. */
export interface InferredNode {
  readonly size: number;
  /** The node so far. Null once an entry did not fit. */
  readonly open: StreamNode | null;
}

export function inferredFrom(first: StreamEntry): InferredNode {
  return { size: 1, open: isTooLargeToInfer(first) ? null : nodeOf(first) };
}

/** Returns `node` after it has taken as many of the `next` entries as fit. */
export function filled(node: InferredNode, next: Iterable<readonly StreamEntry[]>): InferredNode {
  let { size, open } = node;
  for (const part of next)
    for (const entry of part) {
      open = open && !isTooLargeToInfer(entry) ? withEntry(open, entry) : null;
      if (!open) return { size, open };
      size += 1;
    }
  return { size, open };
}

/** Such an entry counts as a node of its own, because measuring it for every trim would be too costly. */
function isTooLargeToInfer(entry: StreamEntry): boolean {
  return entry.fields.length > nodeBytesMax || emptyNodeBytes + textBytesOf(entry) >= nodeBytesMax;
}

function textBytesOf({ fields }: StreamEntry): number {
  return fields.reduce((sum, { length }) => sum + length, 0);
}

/** Returns the size of an entry's field names, with their count. */
function namesBytes({ fields }: StreamEntry): number {
  let bytes = integerBytes(fields.length / 2);
  for (let at = 0; at < fields.length; at += 2) bytes += elementBytes(fields[at] ?? '');
  return bytes;
}

/** An entry stores its ID as the difference from the node's first, and omits its field names if they are the same. */
function entryBytes(entry: StreamEntry, firstId: bigint, hasSameNames: boolean): number {
  const { id, fields } = entry;
  // An entry ends with the count of its elements, which include the flags and both parts of the ID.
  const elementCount = 3 + (hasSameNames ? fields.length / 2 : fields.length + 1);
  let bytes = flagsBytes + integerBytes(elementCount) + (hasSameNames ? 0 : namesBytes(entry));
  bytes += differenceBytes(msOf(id), msOf(firstId));
  bytes += differenceBytes(serialOf(id), serialOf(firstId));
  for (let at = 1; at < fields.length; at += 2) bytes += elementBytes(fields[at] ?? '');
  return bytes;
}

function differenceBytes(part: bigint, first: bigint): number {
  return part === first ? tinyIntegerBytes : integerBytes(Number(BigInt.asIntN(64, part - first)));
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
