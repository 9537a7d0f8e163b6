/**
 * Encodes the keys of a snapshot. What else a snapshot holds, and how it is cut into slices, is in
 * state-machine-snapshot.ts.
 */

import { assertPresent, type ByteString, encodeNumber } from '../../base/index.js';
import { encodeBytes } from '../encoding/entry-fields.js';
import type { KeyValue, StoreSnapshot } from '../store/store-snapshot.js';
import type { Collection } from '../values/collection.js';
import { groupOfPacked, groupsOfKeys } from './key-groups.js';

/**
 * A part of the snapshot in pieces, such as a key with its value. They are joined once, in the slice,
 * because joining them here would copy them.
 */
export type SnapshotItem = readonly ByteString[];

/** How the version of a snapshot writes values. */
export interface ValueForm {
  readonly hasTypes: boolean;
  /** See `Collection.save`. */
  readonly mayAbbreviate: boolean;
}

/** A longer value is written on its own, so that no group is large. */
const groupedBytesMax = 4096;

/** A longer part of a collection is not copied into a piece with others. */
const joinedBytesMax = 1024;
/** The parts that a stream yields at a time may be more than a string can hold. */
const pieceBytesMax = 1024 * 1024;

/** The keys of a small store: their number, and each key as in `keyItem`, in no particular order. */
export function* keyItems(
  snapshot: StoreSnapshot,
  form: ValueForm,
): Generator<SnapshotItem, undefined> {
  yield [encodeDigits(snapshot.keyCount)];
  for (let shard = snapshot.nextShard(); shard !== null; shard = snapshot.nextShard())
    for (const entry of shard.keys) yield* keyItem(entry, form);
}

/**
 * The keys of a large store, map by map. For each map: its packed keys as one group (key-groups.ts); the number of
 * keys that have a deadline, a collection or a long value, and each of them as in `keyItem`; its other keys in groups,
 * and an empty group after the last.
 */
export function* shardItems(
  snapshot: StoreSnapshot,
  form: ValueForm,
): Generator<SnapshotItem, undefined> {
  for (let shard = snapshot.nextShard(); shard !== null; shard = snapshot.nextShard()) {
    yield groupOfPacked(assertPresent(shard.packed, 'one of many maps has no packed keys'));
    const single = shard.keys.filter((entry) => !isGrouped(entry));
    yield [encodeDigits(single.length)];
    for (const entry of single) yield* keyItem(entry, form);
    yield* groupsOfKeys(shard.keys.filter(isGrouped));
    yield [encodeNumber(0)];
  }
}

function isGrouped(entry: KeyValue): entry is KeyValue & { readonly value: ByteString } {
  const { key, value, deadlineMs } = entry;
  const isString = typeof value === 'string';
  return isString && deadlineMs === null && key.length + value.length <= groupedBytesMax;
}

/**
 * A key, its deadline (empty when it has none) and its value, each after its length. With types, that of
 * the value comes before it, and is empty for a string.
 */
function* keyItem(
  { key, deadlineMs, value }: KeyValue,
  { hasTypes, mayAbbreviate }: ValueForm,
): Generator<SnapshotItem> {
  const deadline = encodeBytes(deadlineMs === null ? '' : `${deadlineMs}`);
  const type = typeof value === 'string' ? '' : value.type;
  yield [encodeNumber(key.length), key, deadline, hasTypes ? encodeBytes(type) : ''];
  if (typeof value === 'string') yield [encodeNumber(value.length), value];
  else yield* collectionItems(value, mayAbbreviate);
}

/**
 * The number of its latest change, its encoding, and what `save` yields: the number of byte strings, and
 * each after its length, until that number is 0.
 */
function* collectionItems(collection: Collection, mayAbbreviate: boolean): Generator<SnapshotItem> {
  yield [encodeDigits(collection.version), encodeBytes(collection.encoding)];
  for (const fields of collection.save(mayAbbreviate)) {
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
    if (field.length <= joinedBytesMax && joined.length < pieceBytesMax) {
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

export function textItem(text: ByteString): SnapshotItem {
  return [encodeNumber(text.length), text];
}

/** Writes the number of texts, and each of them. */
export function listItems(texts: readonly ByteString[]): SnapshotItem[] {
  return [[encodeDigits(texts.length)], ...texts.map(textItem)];
}
