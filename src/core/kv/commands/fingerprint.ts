/**
 * Key fingerprints, which WATCH takes and EXEC checks. A fingerprint is `position:state@database`.
 *
 * - The position (store/recent-writes.ts) says after which write the key must not have been written. It is left out
 *   if it is 0, as it always is before rule set 8.
 * - The state is empty for a missing key, and otherwise `+`. It reveals expiry and FLUSHDB, which are not recorded as
 *   writes. A fingerprint that was taken at position 0 has the value's hash and expiry time instead of the `+`.
 * - The database is left out if it is 0.
 */

import { arrayReply, type ByteString, bulkReply, errorReply } from '../../base/index.ts';
import { findDatabase } from '../arguments/database-number.ts';
import { basesOf, type CommandSpec } from '../command-spec/command.ts';
import { ofKeys, scannedBytes } from '../costs/size-estimates.ts';
import { writeHash } from '../store/recent-writes.ts';
import type { DatabaseOwner, Store } from '../store/store.ts';
import { textLengthOf } from '../values/chunked-string.ts';

/** The maximum total size of the strings that are hashed, so that this does not block the event loop for long. */
const hashedBytesMax = 1024 * 1024;

const hashedTexts = ofKeys((value) => Math.min(hashedBytesMax, textLengthOf(value)) / scannedBytes);

const tooLarge = errorReply(
  `ERR the values are too large to watch: at most ${hashedBytesMax} bytes together`,
);

export interface WatchedKey {
  readonly key: ByteString;
  readonly fingerprint: ByteString;
}

const databaseMark = '@';
const existing = '+';
/** A fingerprint that matches no key, under any rule set. */
export const changedFingerprint = 'changed';

/** Separates the position of a fingerprint from the rest. */
export function splitFingerprint(fingerprint: ByteString): [position: number, rest: ByteString] {
  const [prefix = '', digits = 0] = /^(\d{1,16}):/.exec(fingerprint) ?? [];
  return [Number(digits), fingerprint.slice(prefix.length)];
}

export function joinFingerprint(position: number, rest: ByteString): ByteString {
  return position === 0 ? rest : `${position}:${rest}`;
}

/** Returns whether any of the keys has changed since WATCH, or may have. */
export function hasChanged({ owner }: Store, watched: readonly WatchedKey[]): boolean {
  if (watched.length === 0) return false;
  const positions = new Map<number, number>();
  let bytes = 0;
  for (const { key, fingerprint } of watched) {
    const [position, rest] = splitFingerprint(fingerprint);
    const [, text = '0'] = rest.split(databaseMark, 2);
    const number = findDatabase(text);
    if (typeof number !== 'number') return true;
    const store = owner.database(number);
    const hasHash = position === 0 || !rest.startsWith(existing);
    if (hasHash) bytes += bytesOf(store, key);
    if (bytes > hashedBytesMax || stateOf(store, key, hasHash) !== rest) return true;
    // Before rule set 8, no position is valid, not even one that is written as 0.
    if (joinFingerprint(position, rest) !== fingerprint) return true;
    for (const hash of [writeHash(number, key), writeHash(number, null)])
      positions.set(hash, Math.min(position, positions.get(hash) ?? position));
  }
  return owner.recentWrites.mayHaveAny(positions);
}

function hashesValues({ recentWrites }: DatabaseOwner): boolean {
  return recentWrites.count === 0;
}

export const fingerprintCommand: CommandSpec = {
  ...basesOf('transactions').read,
  name: 'fingerprint',
  arity: -2,
  keys: { first: 1, last: -1, step: 1 },
  summary: 'Returns a fingerprint of each key, by which EXEC detects a change.',
  internalTo: 'WATCH',
  cost: {
    elements: null,
    sizes: [(store, keys) => (hashesValues(store.owner) ? hashedTexts(store, keys) : 0)],
  },
  run: (store, keys) => {
    const hasHash = hashesValues(store.owner);
    if (hasHash && keys.reduce((sum, key) => sum + bytesOf(store, key), 0) > hashedBytesMax)
      return tooLarge;
    const { count } = store.owner.recentWrites;
    return arrayReply(
      keys.map((key) => bulkReply(joinFingerprint(count, stateOf(store, key, hasHash)))),
    );
  },
};

function bytesOf(store: Store, key: ByteString): number {
  const value = store.value(key);
  return typeof value === 'string' ? value.length : 0;
}

/** Returns a key's fingerprint without the position. */
function stateOf(store: Store, key: ByteString, hasHash: boolean): ByteString {
  const value = store.value(key);
  const database = store.number === 0 ? '' : `${databaseMark}${store.number}`;
  if (value === undefined) return database;
  if (!hasHash) return existing + database;
  // A collection may be too large to hash, so use its version, which records when it last changed.
  const text = typeof value === 'string' ? `${hashOf(value)}-${value.length}` : value.version;
  return `${text}-${store.deadlineMs(key) ?? ''}${database}`;
}

/** Joins two different 32-bit hashes, so that values of equal length collide only about once in 2^64 pairs. */
function hashOf(bytes: ByteString): string {
  let [first, second] = [1, 1];
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes.charCodeAt(at);
    first = Math.imul(first ^ byte, 0x01000193);
    second = Math.imul((second << 5) ^ (second >>> 27) ^ byte, 0x9e3779b1);
  }
  return `${first >>> 0}-${second >>> 0}`;
}
