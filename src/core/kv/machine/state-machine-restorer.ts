/** Restores a state machine from the snapshot that state-machine-snapshot.ts writes. */

import { type ByteString, LetoError } from '../../base/index.ts';
import { sha1 } from '../../lua/index.ts';
import { databaseCount } from '../arguments/database-number.ts';
import { newerVersion } from '../encoding/newer-version.ts';
import {
  checkSnapshot,
  parseDigits,
  parseFlag,
  type Restoration,
  restoreTexts,
  SnapshotFields,
} from '../encoding/snapshot-fields.ts';
import { shardCount } from '../hashing/shards.ts';
import { decodeSessionReply } from '../replies/reply-codec.ts';
import { allRuleSets, findRuleSet, firstRuleSet, type RuleSet } from '../rule-sets.ts';
import type { FunctionLibraries, LibraryFunction } from '../store/function-libraries.ts';
import { Keyspace } from '../store/keyspace.ts';
import { ScriptCache } from '../store/script-cache.ts';
import type { Store } from '../store/store.ts';
import { usersOfLines } from '../store/user-lines.ts';
import { Users } from '../store/users.ts';
import { ChunkedString } from '../values/chunked-string.ts';
import type { Collection, CollectionType } from '../values/collection.ts';
import { Hash } from '../values/hash.ts';
import { List } from '../values/list.ts';
import { MemberSet } from '../values/member-set.ts';
import { SortedSet } from '../values/sorted-set.ts';
import { Stream } from '../values/stream.ts';
import { CommandParts } from './command-parts.ts';
import { type ForgottenSessions, forgottenSessionsMin } from './forgotten-sessions.ts';
import { readGroup } from './key-groups.ts';
import { restoreUsers } from './saved-users.ts';
import { replyToKeep, Sessions, sessionIdBytesMax, sessionsMax } from './sessions.ts';
import { StateMachine } from './state-machine.ts';
import {
  latestSnapshotFormatVersion,
  snapshotFormatVersion,
  snapshotFormatVersionWithDatabases,
  snapshotFormatVersionWithFunctions,
  snapshotFormatVersionWithGroups,
  snapshotFormatVersionWithOwners,
  snapshotFormatVersionWithRuleSet,
  snapshotFormatVersionWithScripts,
  snapshotFormatVersionWithShards,
  snapshotFormatVersionWithTypes,
  snapshotFormatVersionWithUsers,
  userFieldsIn,
} from './state-machine-snapshot.ts';

/**
 * Builds a state machine from the slices of a snapshot, which may be cut anywhere.
 * @throws {LetoError} LETO_DATA_DAMAGED from both methods, when the bytes are not a snapshot;
 * LETO_DATA_FOREIGN when a newer version of this program has written them
 */
export class StateMachineRestorer {
  readonly #fields = new SnapshotFields();
  readonly #restoration: Restoration<StateMachine>;
  #machine: StateMachine | null = null;

  /**
   * The limits on client sessions and on keys per Map must equal those of the state machine that wrote the snapshot.
   * `ruleSets` are the versions of command limits and costs that this node supports.
   */
  constructor(sessionCountMax = sessionsMax, ruleSets = allRuleSets, keysInOneMapMax?: number) {
    this.#restoration = restoreMachine(sessionCountMax, ruleSets, keysInOneMapMax);
    this.#restoration.next();
  }

  /** Consumes the next bytes of the snapshot, which may have any length. */
  take(data: ByteString): void {
    for (const field of this.#fields.take(data)) {
      checkSnapshot(this.#machine === null, 'bytes follow its end');
      const { done, value } = this.#restoration.next(field);
      if (done) this.#machine = value;
    }
  }

  /** Returns the restored state machine. Call it after all of the snapshot has been passed to `take`. */
  finish(): StateMachine {
    checkSnapshot(this.#machine !== null, 'it ends too early');
    checkSnapshot(this.#fields.isBetweenFields, 'bytes follow its end');
    this.#machine.keyspace.ropeKeys.hasSharedZeros = this.#fields.hasSharedZeros;
    return this.#machine;
  }
}

function* restoreMachine(
  sessionCountMax: number,
  ruleSets: readonly RuleSet[],
  keysInOneMapMax: number | undefined,
): Restoration<StateMachine> {
  const version = parseDigits(yield);
  checkSnapshot(version >= snapshotFormatVersion, 'it has no format version');
  if (version > latestSnapshotFormatVersion)
    throw newerVersion(`the snapshot of the keys has format version ${version}`);
  const isKnown =
    version <= snapshotFormatVersionWithRuleSet || version >= snapshotFormatVersionWithOwners;
  checkSnapshot(isKnown, `no release writes its format version, ${version}`);
  const rules = yield* restoreRuleSet(version, ruleSets);
  const logTimeMs = parseDigits(yield);
  const hasTypes = version >= snapshotFormatVersionWithTypes;
  const changeCount = hasTypes ? parseDigits(yield) : 0;
  const hasShards = hasTypes ? parseFlag(yield) : version === snapshotFormatVersionWithShards;
  const hasScripts = version >= snapshotFormatVersionWithScripts;
  const scripts = hasScripts ? yield* restoreScripts() : new ScriptCache();
  if (version >= snapshotFormatVersionWithFunctions) yield* restoreLibraries(scripts.libraries);
  const hasWrites = version >= latestSnapshotFormatVersion;
  const [writeCount, writes] = hasWrites ? [parseDigits(yield), yield] : [0, ''];
  const users = yield* restoreAnyUsers(version);
  const hasParts = version !== snapshotFormatVersion;
  const parts = new CommandParts(hasParts ? yield* restoreTexts() : []);
  const sessions = yield* restoreSessions(version, logTimeMs, sessionCountMax);
  const keyspace = new Keyspace(keysInOneMapMax, scripts, users);
  const store = keyspace.database(0);
  yield* hasShards ? restoreShards(store, version) : restoreKeys(store, hasTypes);
  if (version >= snapshotFormatVersionWithDatabases) yield* restoreDatabases(keyspace, version);
  keyspace.ownership.changeCount = changeCount;
  keyspace.logTimeMs = logTimeMs;
  keyspace.rules = rules;
  keyspace.recentWrites.restore(writeCount, writes);
  return new StateMachine(keyspace, sessions, parts, ruleSets);
}

function* restoreRuleSet(version: number, ruleSets: readonly RuleSet[]): Restoration<RuleSet> {
  if (version < snapshotFormatVersionWithRuleSet) return firstRuleSet;
  const number = parseDigits(yield);
  checkSnapshot(number >= firstRuleSet.number, 'its rule set is invalid');
  return findRuleSet(ruleSets, number);
}

function* restoreAnyUsers(version: number): Restoration<Users> {
  if (version >= snapshotFormatVersionWithRuleSet)
    return yield* restoreUsers(userFieldsIn(version));
  return version >= snapshotFormatVersionWithUsers
    ? usersOfLines(yield* restoreTexts())
    : new Users();
}

/** Restores all databases but the first one. */
function* restoreDatabases(keyspace: Keyspace, version: number): Restoration<void> {
  for (let left = parseDigits(yield); left > 0; left -= 1) {
    const number = parseDigits(yield);
    checkSnapshot(number > 0 && number < databaseCount, 'the number of a database is invalid');
    const hasShards = parseFlag(yield);
    const store = keyspace.database(number);
    checkSnapshot(!store.hasKeys, 'a database is repeated');
    yield* hasShards ? restoreShards(store, version) : restoreKeys(store, true);
  }
}

function* restoreLibraries(libraries: FunctionLibraries): Restoration<void> {
  for (let left = parseDigits(yield); left > 0; left -= 1) {
    const name = yield;
    checkSnapshot(!libraries.has(name), 'a library of functions is repeated');
    const code = yield;
    const functions: LibraryFunction[] = [];
    for (let count = parseDigits(yield); count > 0; count -= 1) {
      const own = yield;
      const described = yield* restoreTexts();
      checkSnapshot(described.length <= 1, 'a function has several descriptions');
      const [description = null] = described;
      functions.push({ name: own, description, flags: yield* restoreTexts() });
    }
    libraries.set({ name, code, functions });
  }
}

function* restoreScripts(): Restoration<ScriptCache> {
  const scripts = new ScriptCache(parseDigits(yield));
  for (let left = parseDigits(yield); left > 0; left -= 1) {
    const body = yield;
    scripts.use(sha1(body), body);
  }
  return scripts;
}

function* restoreSessions(
  version: number,
  logTimeMs: number,
  countMax: number,
): Restoration<Sessions> {
  const sessions = new Sessions(countMax);
  const count = parseDigits(yield);
  checkSnapshot(count <= countMax, 'it has too many sessions');
  let lastUsedMsMin = 0;
  while (sessions.size < count) {
    const id = yield;
    const isId = id.length > 0 && id.length <= sessionIdBytesMax;
    checkSnapshot(isId, 'a session id is invalid');
    const serial = parseDigits(yield);
    const lastUsedMs = parseDigits(yield);
    const isInOrder = lastUsedMs >= lastUsedMsMin && lastUsedMs <= logTimeMs;
    checkSnapshot(isInOrder, 'its sessions are not ordered by last use');
    lastUsedMsMin = lastUsedMs;
    const reply = decodeSessionReply(yield);
    checkSnapshot(reply !== null, 'the reply of a session is invalid');
    const ownerText = version >= snapshotFormatVersionWithOwners ? yield : '';
    const owned = ownerText === '' ? {} : { owner: parseDigits(ownerText) };
    checkSnapshot(!sessions.has(id), 'a session id is repeated');
    sessions.recordUse({ id, serial, reply: replyToKeep(reply), lastUsedMs, ...owned });
  }
  if (version >= latestSnapshotFormatVersion) yield* restoreForgotten(sessions.forgotten);
  return sessions;
}

function* restoreForgotten(forgotten: ForgottenSessions): Restoration<void> {
  forgotten.isComplete = parseFlag(yield);
  for (const serials of [forgotten.older, forgotten.newer]) {
    const count = parseDigits(yield);
    checkSnapshot(count <= forgottenSessionsMin, 'it has too many forgotten sessions');
    for (let left = count; left > 0; left -= 1) serials.set(yield, parseDigits(yield));
    checkSnapshot(serials.size === count, 'a forgotten session is repeated');
  }
}

function* restoreKeys(store: Store, hasTypes: boolean): Restoration<void> {
  for (let left = parseDigits(yield); left > 0; left -= 1) {
    const key = yield;
    checkSnapshot(!store.has(key), 'a key is repeated');
    const deadline = yield;
    const deadlineMs = deadline === '' ? null : parseDigits(deadline);
    const type = hasTypes ? yield : '';
    if (type === '') store.set(key, yield, deadlineMs);
    else yield* restoreCollection(store, key, deadlineMs, type);
  }
}

function* restoreCollection(
  store: Store,
  key: ByteString,
  deadlineMs: number | null,
  type: string,
): Restoration<void> {
  const collection = newCollection(type);
  checkSnapshot(collection !== null, 'the type of a value is unknown');
  const version = parseDigits(yield);
  const encoding = yield;
  if (encoding !== collection.encoding) collection.expand();
  for (let left = parseDigits(yield); left > 0; left = parseDigits(yield)) {
    const fields: ByteString[] = [];
    for (; left > 0; left -= 1) fields.push(yield);
    checkSnapshot(collection.load(fields), 'a value has invalid parts');
  }
  checkSnapshot(collection.encoding === encoding, 'the encoding of a value is invalid');
  checkSnapshot(!collection.isEmpty && version > 0, 'a value has no parts');
  store.set(key, collection, deadlineMs);
  collection.version = version;
}

function* restoreShards(store: Store, version: number): Restoration<void> {
  store.spread();
  for (let shard = 0; shard < shardCount; shard += 1) {
    if (version >= snapshotFormatVersionWithGroups) yield* restoreShard(store, shard);
    else yield* restoreOlderShard(store, version >= snapshotFormatVersionWithTypes);
  }
}

function* restoreShard(store: Store, shard: number): Restoration<void> {
  const packed = yield;
  checkGroup(() => store.restorePacked(shard, packed));
  yield* restoreKeys(store, true);
  for (let group = yield; group !== ''; group = yield) restoreGroup(store, group, false);
}

function* restoreOlderShard(store: Store, hasTypes: boolean): Restoration<void> {
  yield* restoreKeys(store, hasTypes);
  for (let left = parseDigits(yield); left > 0; left -= 1) restoreGroup(store, yield, true);
}

function restoreGroup(store: Store, group: ByteString, hasCounts: boolean): void {
  const sizeBefore = store.size;
  const count = checkGroup(() =>
    readGroup(group, hasCounts, (key, value) => store.set(key, value)),
  );
  checkSnapshot(store.size === sizeBefore + count, 'a key is repeated');
}

/** Calls `read` to decode a batch of keys, and reports the decoder's assertion failures as a damaged snapshot. */
function checkGroup<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    checkSnapshot(!(error instanceof LetoError), 'a group of keys is invalid');
    throw error;
  }
}

const collectionClasses: Readonly<Record<CollectionType, new () => Collection>> = {
  hash: Hash,
  list: List,
  set: MemberSet,
  zset: SortedSet,
  string: ChunkedString,
  stream: Stream,
};

/** Creates an empty collection from the type name in a snapshot. Returns null for an unknown type. */
function newCollection(type: string): Collection | null {
  return Object.hasOwn(collectionClasses, type)
    ? new collectionClasses[type as CollectionType]()
    : null;
}
