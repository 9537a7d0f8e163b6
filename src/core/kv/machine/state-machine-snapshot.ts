/**
 * Writes a snapshot of the state machine slice by slice while entries are applied. Its storage and
 * transfer are Raft's (chapter 5); state-machine-restorer.ts reads it.
 */

import { assert, assertPresent, type ByteString, encodeNumber } from '../../base/index.js';
import { encodeBytes } from '../encoding/entry-fields.js';
import { encodeSessionReply } from '../replies/reply-codec.js';
import { firstRuleSet } from '../rule-sets.js';
import type { FunctionLibrary } from '../store/function-libraries.js';
import type { DatabaseSnapshot, Keyspace } from '../store/keyspace.js';
import type { StoreSnapshot } from '../store/store-snapshot.js';
import { fitsLine } from '../store/user-lines.js';
import { userItems } from './saved-users.js';
import type { Session, Sessions } from './sessions.js';
import {
  encodeDigits,
  keyItems,
  listItems,
  type SnapshotItem,
  shardItems,
  type ValueForm,
} from './store-snapshot-items.js';

/**
 * The version of the format that has no parts of a command. A snapshot is a series of byte strings,
 * each after its length in LEB128; numbers are written in decimal digits. The strings are: the
 * version, the log time, the number of sessions; for each session, the least recently used first,
 * its id, serial, last use and reply; then the keys as `keyItems` writes them.
 */
export const snapshotFormatVersion = 1;

/**
 * The version of the format that has them: after the log time come the number of parts and the
 * parts. A snapshot without parts is still written in the first version.
 */
const snapshotFormatVersionWithParts = 2;

/**
 * The version for a store with many maps. It is like the second one, but the keys are written map by map,
 * with the number of groups before the groups of each map. It is only read.
 */
export const snapshotFormatVersionWithShards = 3;

/**
 * The version for a store that has held collections, whose values have types. After the log time come the
 * number of changes of collections, and 1 if the keys are written map by map, or else 0; then as before.
 */
export const snapshotFormatVersionWithTypes = 4;

/**
 * The version for a store that has run scripts. It is like the fourth one, but after that flag come the
 * number of scripts that have run, the number of scripts that are kept, and their texts, the least
 * recently used first.
 */
export const snapshotFormatVersionWithScripts = 5;

/**
 * The version for keys in other databases than 0. It is like the fifth one, but at the end come the number
 * of those databases, and for each its number, 1 if its keys are written map by map, or else 0, and its
 * keys as before.
 */
export const snapshotFormatVersionWithDatabases = 6;

/**
 * The version for libraries of functions. It is like the sixth one, but after the texts of scripts come the
 * number of libraries, and for each its name, its code, the number of its functions, and for each of these
 * its name, its description after 1, or 0 without one, the number of its flags, and the flags.
 */
export const snapshotFormatVersionWithFunctions = 7;

/**
 * The version for a state with users. It is like the seventh one, but after the libraries come the number of texts
 * that `Users.toTexts` makes, and these.
 */
export const snapshotFormatVersionWithUsers = 8;

/** The version for every state with a store of many maps. It is like the eighth one, with maps as in `shardItems`. */
export const snapshotFormatVersionWithGroups = 9;

/**
 * The version for a later rule set than the first, or for a user whom no line can hold. It is like the ninth one, with
 * the number of the rule set after the version, with users as in `userItems`, and with abbreviated collections.
 */
export const snapshotFormatVersionWithRuleSet = 10;

/** The largest number of pieces in a slice, so that no slice takes long however short they are. */
const slicePiecesMax = 32_768;

interface SnapshotSlice {
  /** The bytes of the slice: at least one, and at most as many as were requested. */
  readonly data: ByteString;
  readonly isLast: boolean;
}

/** Yields the state as it was when the snapshot began, whatever is applied meanwhile. */
export class StateMachineSnapshot {
  readonly #keyspace: Keyspace;
  /** The items that are left. Null when the snapshot is complete or was cancelled. */
  #items: Iterator<SnapshotItem, undefined> | null;
  /** The current item, of which the bytes from `#at` on in piece `#piece` are still to be written. */
  #item: SnapshotItem = [];
  #piece = 0;
  #at = 0;

  /** `parts` are those of an unfinished command. */
  constructor(keyspace: Keyspace, sessions: Sessions, parts: readonly ByteString[]) {
    this.#keyspace = keyspace;
    const [first, ...others] = keyspace.beginSnapshot();
    const { keys } = assertPresent(first, 'a snapshot lacks database 0');
    const header = headerOf(keyspace, parts, keys, others);
    this.#items = snapshotItems(header, [...sessions.values()], keys, others);
    this.#advance();
  }

  /** Returns the next slice of at most `bytesMax` bytes. A longer value spans several slices. */
  take(bytesMax: number): SnapshotSlice {
    assert(bytesMax > 0, 'a slice must hold at least one byte', bytesMax);
    assert(this.#items !== null, 'the snapshot has already ended');
    const parts: ByteString[] = [];
    let room = bytesMax;
    while (room > 0 && parts.length < slicePiecesMax && this.#items !== null) {
      const piece = this.#item[this.#piece] as ByteString;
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

  /** Moves to the next piece that has bytes to write, or to the end. */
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

/** Returns the version of the format for what is to be written. */
function versionFor(
  { ownership: { changeCount }, scripts, users, rules }: Keyspace,
  hasParts: boolean,
  hasShards: boolean,
  hasDatabases: boolean,
): number {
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
  /** In the order in which they are written. */
  readonly sections: readonly Iterable<SnapshotItem>[];
}

function headerOf(
  keyspace: Keyspace,
  parts: readonly ByteString[],
  keys: StoreSnapshot,
  others: readonly DatabaseSnapshot[],
): Header {
  const { logTimeMs, ownership, scripts, users, rules } = keyspace;
  const hasShards = [keys, ...others.map((other) => other.keys)].some(isSpread);
  const version = versionFor(keyspace, parts.length > 0, hasShards, others.length > 0);
  const since = (first: number, items: () => SnapshotItem[]) => (version >= first ? items() : []);
  // Not by `push`, since there may be more items than a function can have arguments.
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
  ];
  const savedUsers =
    version >= snapshotFormatVersionWithRuleSet
      ? userItems(users)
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
  sessions: readonly Session[],
  keys: StoreSnapshot,
  others: readonly DatabaseSnapshot[],
): Generator<SnapshotItem, undefined> {
  for (const section of sections) yield* section;
  yield [encodeDigits(sessions.length)];
  for (const { id, serial, lastUsedMs, reply } of sessions) {
    yield [encodeBytes(id), encodeDigits(serial), encodeDigits(lastUsedMs)];
    yield [encodeBytes(encodeSessionReply(reply))];
  }
  const form = {
    hasTypes: version >= snapshotFormatVersionWithTypes,
    mayAbbreviate: version >= snapshotFormatVersionWithRuleSet,
  };
  yield* databaseItems(keys, form);
  if (version < snapshotFormatVersionWithDatabases) return;
  yield [encodeDigits(others.length)];
  for (const { number, keys: ownKeys } of others) {
    yield [encodeDigits(number), encodeDigits(isSpread(ownKeys) ? 1 : 0)];
    yield* databaseItems(ownKeys, form);
  }
}

function databaseItems(keys: StoreSnapshot, form: ValueForm): Generator<SnapshotItem, undefined> {
  return isSpread(keys) ? shardItems(keys, form) : keyItems(keys, form);
}

function isSpread({ shardCount }: StoreSnapshot): boolean {
  return shardCount > 1;
}
