/** Reads all data from a running server or a cluster's snapshot, using only ordinary client commands. */

import { KeyReader } from './key-reader.ts';
import { RedisServer } from './redis-server.ts';
import { type InfoFields, replyFields, replyItems, replyNumber, replyText } from './replies.ts';
import { askOrFail, errorOf, keysByDatabase, type Responder } from './responder.ts';
import { changedBetween, readState } from './source-state.ts';
import {
  type CopySource,
  type CopyStep,
  copyError,
  pieceElementsMax,
  type Steps,
} from './steps.ts';

const databaseCountDefault = 16;

export class ServerSource implements CopySource {
  readonly label: string;
  readonly isLive: boolean;
  readonly clockAheadMs: number;
  warnings: readonly string[] = [];
  readonly #responder: Responder;
  #firstState: InfoFields | undefined;

  /** `responder` is a running server, or a snapshot, whose data and clock never change. */
  constructor(responder: Responder, clockAheadMs: number) {
    this.label = responder.label;
    this.isLive = responder instanceof RedisServer;
    this.clockAheadMs = clockAheadMs;
    this.#responder = responder;
  }

  async countKeys(): Promise<number> {
    return (await keysByDatabase(this.#responder)).reduce((sum, count) => sum + count, 0);
  }

  async *read(): Steps {
    const source = this.#responder;
    const reader = await KeyReader.of(source);
    // Libraries come before the state to compare with, because a leto node logs FUNCTION LIST like a write.
    yield await this.#readLibraries(await this.#readState());
    const before = await this.#readState();
    const counts = await keysByDatabase(source);
    yield* this.#findUnreadable(before, counts.length, reader);
    let [unlisted, expiring, hasGrown] = [0, 0, false];
    for (const [database, announced] of counts.entries()) {
      if (announced === 0) continue;
      const select = ['SELECT', `${database}`];
      if (counts.length > 1) await askOrFail(source, select);
      yield [select];
      const listed = yield* this.#readDatabase(reader);
      // Count again, because DBSIZE includes expired keys until SCAN deletes them. A replica or paused server keeps them.
      const left = replyNumber(await askOrFail(source, ['DBSIZE']));
      unlisted += Math.max(0, Math.min(announced, left) - listed);
      expiring += Number(/expires=(\d+)/.exec(before.get(`db${database}`) ?? '')?.[1] ?? 0);
      hasGrown ||= Math.max(listed, left) > announced;
    }
    const after = await this.#readState();
    const hasChanged = hasGrown || reader.changedCount > 0 || changedBetween(before, after);
    if (this.isLive ? hasChanged === false && unlisted > expiring : hasChanged || unlisted > 0)
      throw copyError(`${this.label} did not yield all the keys that it has counted`);
    if (this.isLive) this.warnings = this.#doubts(after, hasChanged, unlisted);
  }

  async #readState(): Promise<InfoFields> {
    if (!(this.#responder instanceof RedisServer)) return new Map();
    const state = await readState(this.#responder, this.#firstState);
    this.#firstState ??= state;
    return state;
  }

  #doubts(state: InfoFields, hasChanged: boolean | null, unlisted: number): string[] {
    const role = state.get('role');
    return [
      hasChanged &&
        'changed while it was read, so the copy is not of one moment; for an exact copy, stop its writers and import again',
      hasChanged === null &&
        'does not show whether it changed while it was read, so the copy is not verified; allow INFO and COMMAND',
      unlisted > 0 && `did not list ${unlisted} of its keys, which are expired, deleted or hidden`,
      role === 'slave' && "is a replica, so the copy may lack its master's latest writes",
      role === 'slave' &&
        !state.has('master_link_status') &&
        'does not show whether its link to its master is up, so it may lack data; allow INFO',
      !role && 'does not show whether it is a replica, which may lack data; allow INFO or HELLO',
    ].flatMap((doubt) => (doubt ? `${this.label} ${doubt}` : []));
  }

  /** Yields the commands for every key in the selected database, and returns the number of keys scanned. */
  async *#readDatabase(reader: KeyReader): Steps<number> {
    let [cursor, count] = ['0', 0];
    do {
      const scan = ['SCAN', cursor, 'COUNT', `${pieceElementsMax}`];
      const [next, keys] = replyItems(await askOrFail(this.#responder, scan));
      cursor = replyText(next);
      count += replyItems(keys).length;
      yield* reader.read(replyItems(keys).map(replyText));
    } while (cursor !== '0');
    return count;
  }

  async #readLibraries(state: InfoFields): Promise<CopyStep[]> {
    const [reply] = await this.#responder.askAll([['FUNCTION', 'LIST', 'WITHCODE']]);
    if (reply?.type === 'error') {
      const isBeforeFunctions = Number.parseInt(state.get('redis_version') ?? '', 10) < 7;
      const hasNone = isBeforeFunctions || state.get('number_of_libraries') === '0';
      return hasNone ? [] : [{ what: 'functions, which this user may not list' }];
    }
    return replyItems(reply)
      .map((library) => replyText(replyFields(library).get('library_code')))
      .map((code) => ['FUNCTION', 'LOAD', 'REPLACE', code]);
  }

  /** Reports the data that a scan of the first `databaseCount` databases would miss. */
  async *#findUnreadable(state: InfoFields, databaseCount: number, reader: KeyReader): Steps {
    const [indexes] = await this.#responder.askAll([['FT._LIST']]);
    if (indexes?.type === 'array')
      yield indexes.items.map((name) => ({ what: 'search indexes', name: replyText(name) }));
    else if (state.get('modules')?.includes('"search"'))
      yield [{ what: 'search indexes, which this user may not list' }];
    for (const [name, counts] of state) {
      if (Number(/^db(\d+)$/.exec(name)?.[1]) >= databaseCount)
        yield [{ what: 'databases that SELECT refuses', name }];
      if (!reader.hasFieldTtls && /(subexpiry|volatile_items)=[1-9]/.test(counts))
        yield [{ what: 'TTLs of hash fields', name }];
    }
    if (state.has('# Keyspace') || databaseCount === databaseCountDefault) return;
    // Only Redis's own words show that there are no more databases. Any others may mean that they are forbidden.
    if (!(await errorOf(this.#responder, 'SELECT', `${databaseCount}`))?.includes('out of range'))
      yield [{ what: `any databases from ${databaseCount} on, which SELECT and INFO do not show` }];
  }
}
