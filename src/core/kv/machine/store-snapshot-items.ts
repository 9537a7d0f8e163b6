/** Encodes the keys and values in a snapshot. The rest of the snapshot format is in state-machine-snapshot.ts. */

import { assertPresent, type ByteString, encodeNumber } from '../../base/index.ts';
import { encodeBytes } from '../encoding/entry-fields.ts';
import type { KeyValue, StoreSnapshot } from '../store/store-snapshot.ts';
import type { Collection } from '../values/collection.ts';
import { groupOfPacked, groupsOfKeys } from './key-groups.ts';

/**
 * One record of a snapshot, such as a key and its value, as a list of strings. They are joined only when the output
 * slice is built, to avoid an extra copy.
 */
export type SnapshotItem = readonly ByteString[];

/** The options for encoding values in a snapshot. With `hasTypes`, each value is written with its type name. */
export interface ValueForm {
  readonly hasTypes: boolean;
  /** Whether the all-zero chunks of a bitmap may be written as empty strings. */
  readonly mayAbbreviate: boolean;
  /** Whether a string that is a rope must stay one, because it would take too much memory when flat. */
  readonly keepsRopes: boolean;
}

/** A key and value larger than this are written to a snapshot alone, so that batches (key-groups.ts) stay small. */
const groupedBytesMax = 4096;

/** Snapshots concatenate collection elements up to this size. Longer elements stay separate to avoid a copy. */
const joinedBytesMax = 1024;
/** Snapshots stop concatenating collection elements at this size, to stay within V8's maximum string length. */
const pieceBytesMax = 1024 * 1024;

/** Encodes a database small enough for one Map: the key count, then each key, expiry and value, in any order. */
export function* keyItems(
  snapshot: StoreSnapshot,
  form: ValueForm,
): Generator<SnapshotItem, undefined> {
  yield [encodeDigits(snapshot.keyCount)];
  for (let shard = snapshot.nextShard(); shard !== null; shard = snapshot.nextShard())
    for (const entry of shard.keys) yield* keyItem(entry, form);
}

/**
 * Encodes a database that is split into many hash tables. For each table: the keys kept in a byte array, as one batch
 * (key-groups.ts); the number of keys with an expiry, a collection or a long value, then each of them singly; then the
 * remaining keys in batches, terminated by an empty batch.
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
 * Encodes a key, its deadline (empty if none) and its value, each with a length prefix. With `hasTypes`, the value is
 * preceded by its type name, which is empty for a plain string.
 */
function* keyItem(
  { key, deadlineMs, value }: KeyValue,
  { hasTypes, mayAbbreviate, keepsRopes }: ValueForm,
): Generator<SnapshotItem> {
  const deadline = encodeBytes(deadlineMs === null ? '' : `${deadlineMs}`);
  const type = typeof value === 'string' ? '' : value.type;
  yield [encodeNumber(key.length), key, deadline, hasTypes ? encodeBytes(type) : ''];
  if (typeof value !== 'string') yield* collectionItems(value, mayAbbreviate);
  // Reading the concatenation flattens only this new rope, which is garbage afterwards.
  else if (keepsRopes) yield [encodeNumber(value.length) + value];
  else yield textItem(value);
}

/**
 * Encodes a collection: its version, its encoding, and the batches that `save` yields. Each batch is a count followed
 * by length-prefixed strings. A count of 0 ends the collection.
 */
function* collectionItems(collection: Collection, mayAbbreviate: boolean): Generator<SnapshotItem> {
  yield [encodeDigits(collection.version), encodeBytes(collection.encoding)];
  for (const fields of collection.save(mayAbbreviate)) {
    if (fields.length === 0) continue;
    yield fieldPieces(fields);
  }
  yield [encodeDigits(0)];
}

/** Encodes one batch of fields. Short fields are concatenated, which is faster than a separate piece for each. */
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

/** Encodes a list as a count followed by length-prefixed strings. */
export function listItems(texts: readonly ByteString[]): SnapshotItem[] {
  return [[encodeDigits(texts.length)], ...texts.map(textItem)];
}
