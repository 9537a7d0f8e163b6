/**
 * Key fingerprints, which EXEC compares to detect that a watched key has changed. They are computed on demand, so
 * unwatched keys cost nothing.
 */

import { arrayReply, type ByteString, bulkReply, errorReply } from '../../base/index.ts';
import { findDatabase } from '../arguments/database-number.ts';
import { basesOf, type CommandSpec } from '../command-spec/command.ts';
import { ofKeys, scannedBytes } from '../costs/size-estimates.ts';
import type { Store } from '../store/store.ts';
import { textLengthOf } from '../values/chunked-string.ts';

/** The maximum total size of watched strings, so that hashing them does not block the event loop for long. */
export const watchedBytesMax = 1024 * 1024;

const hashedTexts = ofKeys(
  (value) => Math.min(watchedBytesMax, textLengthOf(value)) / scannedBytes,
);

const tooLarge = errorReply(
  `ERR the values are too large to watch: at most ${watchedBytesMax} bytes together`,
);

/** A watched key, with a fingerprint of its value and expiry at the time of WATCH, which EXEC compares. */
export interface WatchedKey {
  readonly key: ByteString;
  readonly fingerprint: ByteString;
}

/** Separates a watched key's fingerprint from its database number, as in `...@3`. Database 0 has no such suffix. */
const databaseMark = '@';

/** Returns whether the value or the expiry time of any watched key has changed since WATCH. */
export function hasChanged({ owner }: Store, watched: readonly WatchedKey[]): boolean {
  let bytes = 0;
  for (const { key, fingerprint } of watched) {
    const [, text = '0'] = fingerprint.split(databaseMark, 2);
    const number = findDatabase(text);
    if (typeof number !== 'number') return true;
    const store = owner.database(number);
    bytes += bytesOf(store, key);
    if (bytes > watchedBytesMax || fingerprintOf(store, key) !== fingerprint) return true;
  }
  return false;
}

export const fingerprintCommand: CommandSpec = {
  ...basesOf('transactions').read,
  name: 'fingerprint',
  arity: -2,
  keys: { first: 1, last: -1, step: 1 },
  summary: 'Returns a fingerprint of each key, by which EXEC detects a change.',
  internalTo: 'WATCH',
  cost: { elements: null, sizes: [hashedTexts] },
  run: (store, keys) => {
    const bytes = keys.reduce((sum, key) => sum + bytesOf(store, key), 0);
    if (bytes > watchedBytesMax) return tooLarge;
    return arrayReply(keys.map((key) => bulkReply(fingerprintOf(store, key))));
  },
};

function bytesOf(store: Store, key: ByteString): number {
  const value = store.value(key);
  return typeof value === 'string' ? value.length : 0;
}

/** Returns a key's fingerprint. For a missing key in database 0, this is the empty string. */
function fingerprintOf(store: Store, key: ByteString): ByteString {
  const value = store.value(key);
  const database = store.number === 0 ? '' : `${databaseMark}${store.number}`;
  if (value === undefined) return database;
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
