/**
 * Encodes the keys of a snapshot. What else a snapshot holds, and how it is cut into slices, is in
 * state-machine-snapshot.ts.
 */

import { type ByteString, encodeNumber } from '../base/index.js';
import type { Collection } from './collections/collection.js';
import { encodeBytes } from './leb128.js';
import { groupCountFor, groupOf, type PackedKey, packGroup } from './packed-keys.js';
import type { KeyValue, ShardContent, StoreSnapshot } from './store-snapshot.js';

/**
 * A part of the snapshot in pieces, such as a key with its value. They are joined once, in the slice,
 * because joining them here would copy them.
 */
export type SnapshotItem = readonly ByteString[];

/** A longer value is written on its own, so that no group is large. */
const packedBytesMax = 4096;

/** A longer part of a collection is not copied into a piece with others. */
const joinedBytesMax = 1024;

/** The keys of a small store: their number, and each key as in `keyItem`, in no particular order. */
export function* keyItems(
  snapshot: StoreSnapshot,
  hasTypes: boolean,
): Generator<SnapshotItem, undefined> {
  yield [encodeDigits(snapshot.keyCount)];
  for (let shard = snapshot.nextShard(); shard !== null; shard = snapshot.nextShard())
    for (const entry of shard.keys) yield* keyItem(entry, hasTypes);
}

/**
 * The keys of a large store, map by map. For each map: the number of keys that have a deadline or a long
 * value, and each of them as in `keyItem`; the number of groups, and each group of the others as
 * `packGroup` writes it, after its length.
 */
export function* shardItems(
  snapshot: StoreSnapshot,
  hasTypes: boolean,
): Generator<SnapshotItem, undefined> {
  for (let shard = snapshot.nextShard(); shard !== null; shard = snapshot.nextShard()) {
    const single = shard.keys.filter((entry) => !isPacked(entry));
    yield [encodeDigits(single.length)];
    for (const entry of single) yield* keyItem(entry, hasTypes);
    yield* groupItems(shard);
  }
}

function* groupItems({ keys, packedGroups }: ShardContent): Generator<SnapshotItem, undefined> {
  const others = keys.filter(isPacked);
  const count = packedGroups?.length ?? groupCountFor(others.length);
  const groups = Array.from({ length: count }, (): PackedKey[] => []);
  for (const { key, value } of others) groups[groupOf(key, count)]?.push([key, value]);
  yield [encodeDigits(count)];
  for (const [number, group] of groups.entries()) {
    const unused = packedGroups?.[number] ?? null;
    const pieces = unused === null ? packGroup(group) : [unused];
    yield [encodeNumber(pieces.reduce((sum, { length }) => sum + length, 0)), ...pieces];
  }
}

function isPacked(entry: KeyValue): entry is KeyValue & { readonly value: ByteString } {
  const { key, value, deadlineMs } = entry;
  const isString = typeof value === 'string';
  return isString && deadlineMs === null && key.length + value.length <= packedBytesMax;
}

/**
 * A key, its deadline (empty when it has none) and its value, each after its length. With types, that of
 * the value comes before it, and is empty for a string.
 */
function* keyItem(
  { key, deadlineMs, value }: KeyValue,
  hasTypes: boolean,
): Generator<SnapshotItem> {
  const deadline = encodeBytes(deadlineMs === null ? '' : `${deadlineMs}`);
  const type = typeof value === 'string' ? '' : value.type;
  yield [encodeNumber(key.length), key, deadline, hasTypes ? encodeBytes(type) : ''];
  if (typeof value === 'string') yield [encodeNumber(value.length), value];
  else yield* collectionItems(value);
}

/**
 * The number of its latest change, its encoding, and what `save` yields: the number of byte strings, and
 * each after its length, until that number is 0.
 */
function* collectionItems(collection: Collection): Generator<SnapshotItem> {
  yield [encodeDigits(collection.version), encodeBytes(collection.encoding)];
  for (const fields of collection.save()) {
    if (fields.length === 0) continue;
    yield fieldPieces(fields);
  }
  yield [encodeDigits(0)];
}

/** Joins short strings to one piece, since a piece for each of them takes longer. */
function fieldPieces(fields: readonly ByteString[]): ByteString[] {
  const pieces: ByteString[] = [];
  let joined = encodeDigits(fields.length);
  for (const field of fields) {
    joined += encodeNumber(field.length);
    if (field.length <= joinedBytesMax) {
      joined += field;
      continue;
    }
    pieces.push(joined, field);
    joined = '';
  }
  return [...pieces, joined];
}

export function encodeDigits(value: number): ByteString {
  return encodeBytes(`${value}`);
}
