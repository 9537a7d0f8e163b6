/**
 * Serializes the state machine incrementally, while entries are still being applied. Raft stores and sends the snapshot
 * (dissertation chapter 5), and state-machine-restorer.ts reads it.
 */

import { assert, assertPresent, type ByteString, encodeNumber } from '../../base/index.ts';
import { encodeBytes } from '../encoding/entry-fields.ts';
import { encodeSessionReply } from '../replies/reply-codec.ts';
import { firstRuleSet } from '../rule-sets.ts';
import type { FunctionLibrary } from '../store/function-libraries.ts';
import type { DatabaseSnapshot, Keyspace } from '../store/keyspace.ts';
import type { StoreSnapshot } from '../store/store-snapshot.ts';
import { fitsLine } from '../store/user-lines.ts';
import { longCopyBytesMin, longCopyUs } from '../values/ropes.ts';
import type { ForgottenSessions } from './forgotten-sessions.ts';
import { userItems } from './saved-users.ts';
import type { Sessions } from './sessions.ts';
import {
  encodeDigits,
  keyItems,
  listItems,
  type SnapshotItem,
  shardItems,
  type ValueForm,
} from './store-snapshot-items.ts';

/**
 * The base snapshot format. A snapshot is a series of byte strings, each prefixed with its LEB128 length; numbers are
 * written in decimal. The strings are: the version, the log time and the session count; each session's id, serial, last
 * use and reply, least recently used first; then the keys as `keyItems` writes them.
 */
export const snapshotFormatVersion = 1;

/**
 * The snapshot format that can hold a partly applied command that spans several log entries (command-parts.ts). The
 * number of parts so far, and the parts, follow the log time. Without such a command, version 1 is still written.
 */
const snapshotFormatVersionWithParts = 2;

/**
 * The first snapshot format for a large database split into several maps (shards). Still read, but no longer written.
 * It extends version 2: each shard is a count followed by that many batches of keys (key-groups.ts).
 */
export const snapshotFormatVersionWithShards = 3;

/**
 * The snapshot format that adds collections, such as lists and hashes. The log time is followed by the number of
 * changes ever made to collections, and a flag: 1 if the database is split into several maps (shards), otherwise 0.
 */
export const snapshotFormatVersionWithTypes = 4;

/**
 * The snapshot format that adds Lua scripts. After the header fields added by version 4 come the number of script runs,
 * the number of cached scripts, and their sources, least recently used first.
 */
export const snapshotFormatVersionWithScripts = 5;

/**
 * The snapshot format that adds databases other than 0. The snapshot ends with their count, and for each database its
 * number, whether it is split into several maps (1 or 0), and its keys.
 */
export const snapshotFormatVersionWithDatabases = 6;

/**
 * The snapshot format that adds Redis function libraries. The cached scripts are followed by the library count, and
 * each library's name, code, function count and functions. A function is its name, a list of zero or one descriptions,
 * and a list of flags. Each list is preceded by its length.
 */
export const snapshotFormatVersionWithFunctions = 7;

/** The snapshot format that adds ACL users after the function libraries, as a list of strings (user-lines.ts). */
export const snapshotFormatVersionWithUsers = 8;

/** The oldest snapshot format that is still written when a database has grown too large for a single Map. */
export const snapshotFormatVersionWithGroups = 9;

/**
 * The snapshot format that records, after its own version, which version of limits and costs is in force (the rule set,
 * see rule-sets.ts). It also writes ACL users field by field (`userItems`), and may omit the all-zero chunks of
 * bitmaps. Used from rule set 2 on, or when a user cannot be stored as an ACL LIST line.
 */
export const snapshotFormatVersionWithRuleSet = 10;

/**
 * The snapshot format from rule set 5 on. Each user has one more flag (`userItems`), and each session ends with its
 * owner, which is empty if it has none. No release has a version 11.
 */
export const snapshotFormatVersionWithOwners = 12;

/**
 * The snapshot format from rule set 8 on.
 * - Each user has the flag `skipsSanitizing`.
 * - The function libraries are followed by the count of writes, and the hashes of the latest (recent-writes.ts).
 * - A stream has its nodes, and two times for each consumer (saved-stream.ts).
 * - A session's reply may hold booleans, big numbers and verbatim strings, and `forgottenItems` follow the sessions.
 */
export const latestSnapshotFormatVersion = 13;

export function userFieldsIn(version: number) {
  return {
    hasOpenByRule: version >= snapshotFormatVersionWithOwners,
    hasSanitizing: version >= latestSnapshotFormatVersion,
  };
}

/** The most strings joined into one slice of a snapshot. A byte limit alone would let tiny strings take too long. */
const slicePiecesMax = 32_768;

interface SnapshotSlice {
  /** The bytes of the slice: at least one, and at most as many as were requested. */
  readonly data: ByteString;
  readonly isLast: boolean;
}

/** Yields the state as it was when the snapshot began, whatever is applied meanwhile. */
export class StateMachineSnapshot {
  readonly #keyspace: Keyspace;
  /** The encoded data that has yet to be output. Null when the snapshot is complete or was cancelled. */
  #items: Iterator<SnapshotItem, undefined> | null;
  /** The item being written. The next byte is at offset `#at` of `#item[#piece]`. */
  #item: SnapshotItem = [];
  #piece = 0;
  #at = 0;

  /** If a command that spans several log entries is only partly applied, `parts` holds its bytes so far. */
  constructor(keyspace: Keyspace, sessions: Sessions, parts: readonly ByteString[]) {
    this.#keyspace = keyspace;
    const [first, ...others] = keyspace.beginSnapshot();
    const { keys } = assertPresent(first, 'a snapshot lacks database 0');
    const header = headerOf(keyspace, parts, keys, others);
    const keepsRopes = keyspace.ropeKeys.hasSharedZeros;
    this.#items = snapshotItems(header, sessions.copy(), keys, others, keepsRopes);
    this.#advance();
  }

  /** @internal Estimates the microseconds that the next slice spends on flattening a long value, which may be a rope. */
  get estimatedUs(): number {
    return this.#at === 0 ? longCopyUs(this.#item[this.#piece]?.length ?? 0) : 0;
  }

  /** Returns the next slice of at most `bytesMax` bytes. A longer value spans several slices. */
  take(bytesMax: number): SnapshotSlice {
    assert(bytesMax > 0, 'a slice must hold at least one byte', bytesMax);
    assert(this.#items !== null, 'the snapshot has already ended');
    const parts: ByteString[] = [];
    let room = bytesMax;
    while (room > 0 && parts.length < slicePiecesMax && this.#items !== null) {
      const piece = this.#item[this.#piece] as ByteString;
      // A long value starts a slice, so that `estimatedUs` can report it first.
      if (piece.length >= longCopyBytesMin && parts.length > 0) break;
      const part = piece.slice(this.#at, this.#at + room);
      parts.push(part);
      room -= part.length;
      this.#at += part.length;
      if (this.#at === piece.length) this.#advance();
    }
    return { data: parts.join(''), isLast: this.#items === null };
  }

  /** Ends the snapshot early and releases the memory it holds. Does nothing after its end. */
  cancel(): void {
    if (this.#items === null) return;
    this.#items = null;
    this.#item = [];
    this.#keyspace.endSnapshot();
  }

  #advance(): void {
    this.#at = 0;
    do {
      this.#piece += 1;
      if (this.#piece >= this.#item.length) this.#nextItem();
    } while (this.#items !== null && this.#item[this.#piece] === '');
  }

  #nextItem(): void {
    const { done, value } = assertPresent(this.#items, 'the snapshot has ended').next();
    this.#piece = 0;
    if (done) this.cancel();
    else this.#item = value;
  }
}

/** Returns the oldest writable format version that can represent this state. */
function versionFor(
  { ownership: { changeCount }, scripts, users, rules }: Keyspace,
  hasParts: boolean,
  hasShards: boolean,
  hasDatabases: boolean,
): number {
  if (rules.refusesForgottenSessions) return latestSnapshotFormatVersion;
  if (rules.hasSessionOwners) return snapshotFormatVersionWithOwners;
  if (rules.number > firstRuleSet.number || !users.all().every(fitsLine))
    return snapshotFormatVersionWithRuleSet;
  if (hasShards) return snapshotFormatVersionWithGroups;
  if (users.births > 0) return snapshotFormatVersionWithUsers;
  if (scripts.libraries.size > 0) return snapshotFormatVersionWithFunctions;
  if (hasDatabases) return snapshotFormatVersionWithDatabases;
  if (scripts.isUsed) return snapshotFormatVersionWithScripts;
  if (changeCount > 0) return snapshotFormatVersionWithTypes;
  return hasParts ? snapshotFormatVersionWithParts : snapshotFormatVersion;
}

interface Header {
  readonly version: number;
  /** The encoded sections of the snapshot's header, in output order. */
  readonly sections: readonly Iterable<SnapshotItem>[];
}

function headerOf(
  keyspace: Keyspace,
  parts: readonly ByteString[],
  keys: StoreSnapshot,
  others: readonly DatabaseSnapshot[],
): Header {
  const { logTimeMs, ownership, scripts, users, rules, recentWrites } = keyspace;
  const hasShards = [keys, ...others.map((other) => other.keys)].some(isSpread);
  const version = versionFor(keyspace, parts.length > 0, hasShards, others.length > 0);
  const since = (first: number, items: () => SnapshotItem[]) => (version >= first ? items() : []);
  // An array literal, because `push(...items)` could exceed V8's limit on argument counts.
  const items: SnapshotItem[] = [
    [encodeDigits(version)],
    ...since(snapshotFormatVersionWithRuleSet, () => [[encodeDigits(rules.number)]]),
    [encodeDigits(logTimeMs)],
    ...since(snapshotFormatVersionWithTypes, () => [
      [encodeDigits(ownership.changeCount), encodeDigits(isSpread(keys) ? 1 : 0)],
    ]),
    ...since(snapshotFormatVersionWithScripts, () => [
      [encodeDigits(scripts.runCount)],
      ...listItems([...scripts.values()]),
    ]),
    ...since(snapshotFormatVersionWithFunctions, () => libraryItems(scripts.libraries.values())),
    ...since(latestSnapshotFormatVersion, () => [
      [encodeDigits(recentWrites.count), encodeBytes(recentWrites.save())],
    ]),
  ];
  const savedUsers =
    version >= snapshotFormatVersionWithRuleSet
      ? userItems(users, userFieldsIn(version))
      : since(snapshotFormatVersionWithUsers, () => listItems(users.toTexts()));
  const savedParts = since(snapshotFormatVersionWithParts, () => listItems(parts));
  return { version, sections: [items, savedUsers, savedParts] };
}

function libraryItems(libraries: readonly FunctionLibrary[]): SnapshotItem[] {
  const items: SnapshotItem[] = [[encodeDigits(libraries.length)]];
  for (const { name, code, functions } of libraries) {
    items.push([encodeBytes(name), encodeNumber(code.length), code]);
    items.push([encodeDigits(functions.length)]);
    for (const { name: own, description, flags } of functions) {
      const described = description === null ? [] : [description];
      items.push([encodeBytes(own)], ...listItems(described), ...listItems(flags));
    }
  }
  return items;
}

function* snapshotItems(
  { version, sections }: Header,
  sessions: Sessions,
  keys: StoreSnapshot,
  others: readonly DatabaseSnapshot[],
  keepsRopes: boolean,
): Generator<SnapshotItem, undefined> {
  for (const section of sections) yield* section;
  yield [encodeDigits(sessions.size)];
  for (const { id, serial, lastUsedMs, reply, owner } of sessions.values()) {
    yield [encodeBytes(id), encodeDigits(serial), encodeDigits(lastUsedMs)];
    yield [encodeBytes(encodeSessionReply(reply))];
    if (version >= snapshotFormatVersionWithOwners) yield [encodeBytes(`${owner ?? ''}`)];
  }
  if (version >= latestSnapshotFormatVersion) yield* forgottenItems(sessions.forgotten);
  const form = {
    hasTypes: version >= snapshotFormatVersionWithTypes,
    mayAbbreviate: version >= snapshotFormatVersionWithRuleSet,
    keepsRopes,
  };
  yield* databaseItems(keys, form);
  if (version < snapshotFormatVersionWithDatabases) return;
  yield [encodeDigits(others.length)];
  for (const { number, keys: ownKeys } of others) {
    yield [encodeDigits(number), encodeDigits(isSpread(ownKeys) ? 1 : 0)];
    yield* databaseItems(ownKeys, form);
  }
}

/** A flag for `isComplete`, and then each generation as a count and that many pairs of a hash and a serial number. */
function* forgottenItems({
  isComplete,
  older,
  newer,
}: ForgottenSessions): Generator<SnapshotItem, undefined> {
  yield [encodeDigits(isComplete ? 1 : 0)];
  for (const serials of [older, newer]) {
    yield [encodeDigits(serials.size)];
    for (const [hash, serial] of serials) yield [encodeBytes(hash), encodeDigits(serial)];
  }
}

function databaseItems(keys: StoreSnapshot, form: ValueForm): Generator<SnapshotItem, undefined> {
  return isSpread(keys) ? shardItems(keys, form) : keyItems(keys, form);
}

function isSpread({ shardCount }: StoreSnapshot): boolean {
  return shardCount > 1;
}
