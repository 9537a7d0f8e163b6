/**
 * Key groups, the snapshot encoding for most keys of a large store. A group is faster to write and read than single
 * keys. It is a series of keys and values, each prefixed with its LEB128 length. Grouped keys have no expiry.
 */

import { type ByteString, encodeNumber, sliceOf } from '../../base/index.ts';
import { EntryReader } from '../encoding/entry-reader.ts';
import type { FrozenKeys } from '../store/packed-keys.ts';
import { recordBytesAt } from '../store/packed-records.ts';

/** Keys and values are written to a snapshot in batches of about this size. A batch's last key may exceed it. */
const groupBytesTarget = 32 * 1024;

/** A batch of keys and values in a snapshot, as strings to concatenate. The first string is a length prefix. */
type GroupItem = readonly ByteString[];

export function* groupsOfKeys(
  keys: readonly { readonly key: ByteString; readonly value: ByteString }[],
): Generator<GroupItem, undefined> {
  let pieces: ByteString[] = [];
  let length = 0;
  for (const [at, { key, value }] of keys.entries()) {
    const [keyLength, valueLength] = [encodeNumber(key.length), encodeNumber(value.length)];
    pieces.push(keyLength, key, valueLength, value);
    length += keyLength.length + key.length + valueLength.length + value.length;
    if (length < groupBytesTarget && at < keys.length - 1) continue;
    yield [encodeNumber(length), ...pieces];
    [pieces, length] = [[], 0];
  }
}

/** Encodes keys that are stored in a byte array (store/packed-keys.ts) as one snapshot batch, copying in bulk. */
export function groupOfPacked(frozen: FrozenKeys): GroupItem {
  const { bytes } = frozen;
  const positions = frozen.positions();
  const pieces: ByteString[] = [];
  let length = 0;
  for (let at = 0; at < positions.length;) {
    const from = positions[at] as number;
    let to = from;
    for (; positions[at] === to && to - from < groupBytesTarget; at += 1)
      to += recordBytesAt(bytes, to);
    pieces.push(sliceOf(bytes, from, to));
    length += to - from;
  }
  return [encodeNumber(length)].concat(pieces);
}

/**
 * Decodes a snapshot's batch of keys, calls `visit` with a copy of each key and value, and returns the key count.
 * `hasCounts` skips the two numbers that start each batch in snapshots before version 9.
 * @throws {LetoError} LETO_ASSERTION when the group is malformed
 */
export function readGroup(
  group: ByteString,
  hasCounts: boolean,
  visit: (key: ByteString, value: ByteString) => void,
): number {
  const reader = new EntryReader(group, 0);
  if (hasCounts && group !== '') {
    reader.takeNumber();
    reader.takeNumber();
  }
  let count = 0;
  for (; !reader.isAtEnd; count += 1) visit(reader.takeBytes(), reader.takeBytes());
  return count;
}
