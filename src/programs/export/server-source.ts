/** Reads all data from a running server or a cluster's snapshot, using only ordinary client commands. */

import { KeyDigests } from './key-digests.ts';
import { KeyReader } from './key-reader.ts';
import { RedisServer } from './redis-server.ts';
import { type InfoFields, replyFields, replyItems, replyNumber, replyText } from './replies.ts';
import { askOrFail, errorOf, keysByDatabase, type Responder } from './responder.ts';
import {
  changedBetween,
  countIn,
  doubtAboutLag,
  readState,
  type SourceState,
} from './source-state.ts';
import {
  type CopySource,
  type CopyStep,
  copyError,
  pieceElementsMax,
  type Steps,
} from './steps.ts';

const databaseCountDefault = 16;
const changedText = 'changed while it was read; stop the clients that write to it';
const unlistedText = 'did not yield all the keys that it has counted';

export class ServerSource implements CopySource {
  readonly label: string;
  readonly isLive: boolean;
  readonly clockAheadMs: number;
  warnings: readonly string[] = [];
  readonly #responder: Responder;
  /** Null unless a copy must be refused if the data changes, or may be incomplete. */
  readonly #digests: KeyDigests | null;
  #firstState: SourceState | undefined;
  /** True if the server's counters show that nothing was written during the latest reading. */
  #wasQuiet = false;

  /**
   * `responder` is a running server, or a snapshot, whose data and clock never change. With `allowsInexact`, a server
   * that changes, or that may lack data, only causes a warning.
   */
  constructor(responder: Responder, clockAheadMs: number, allowsInexact = false) {
    this.label = responder.label;
    this.isLive = responder instanceof RedisServer;
    this.clockAheadMs = clockAheadMs;
    this.#responder = responder;
    this.#digests = this.isLive && !allowsInexact ? new KeyDigests() : null;
  }

  async countKeys(): Promise<number> {
    return (await keysByDatabase(this.#responder)).reduce((sum, count) => sum + count, 0);
  }

  async *read(): Steps {
    for await (const steps of this.#readAll()) {
      if (this.#digests?.add(steps)) throw this.#inexact(changedText);
      yield steps;
    }
    if (this.#digests?.end(Date.now() + this.clockAheadMs)) throw this.#inexact(changedText);
  }

  /** Where the counters prove nothing, a further reading does: two equal readings have the data of one moment. */
  async confirm(): Promise<void> {
    if (!this.#digests || this.#wasQuiet) return;
    for await (const _ of this.read());
  }

  async *#readAll(): Steps {
    const source = this.#responder;
    const reader = await KeyReader.of(source);
    // Libraries come before the state to compare with, because a leto node logs FUNCTION LIST like a write.
    yield await this.#readLibraries((await this.#readState()).info);
    const before = await this.#readState();
    const counts = await keysByDatabase(source);
    yield* this.#findUnreadable(before.info, counts.length, reader);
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
      expiring += countIn(before.info.get(`db${database}`), 'expires');
      hasGrown ||= left > announced;
    }
    const after = await this.#readState();
    const hasChanged = hasGrown || reader.hasSeenChange || changedBetween(before, after);
    this.#judge(hasChanged, unlisted, expiring);
    if (this.isLive) this.warnings = this.#doubts(after.info, hasChanged, unlisted);
  }

  /** `unlisted` keys were counted but not listed. That is normal for those of the `expiring` keys that are due. */
  #judge(hasChanged: boolean | null, unlisted: number, expiring: number): void {
    this.#wasQuiet = hasChanged === false;
    if (this.#digests && hasChanged) throw this.#inexact(changedText);
    if (this.#digests && !this.#wasQuiet && unlisted > expiring)
      throw this.#inexact(`${unlistedText}; stop the clients that write to it, and allow INFO`);
    if (this.isLive ? this.#wasQuiet && unlisted > expiring : hasChanged || unlisted > 0)
      throw copyError(`${this.label} ${unlistedText}`);
  }

  async #readState(): Promise<SourceState> {
    const server = this.#responder;
    if (!(server instanceof RedisServer)) return { info: new Map(), writeCalls: null };
    const state = await readState(server, this.#firstState);
    const doubt = this.#digests && !this.#firstState && (await doubtAboutLag(server, state));
    if (doubt) throw this.#inexact(doubt);
    this.#firstState ??= state;
    return state;
  }

  #inexact(reason: string): Error {
    return copyError(
      `${this.label} ${reason}, or add --allow-inexact to accept missing, outdated or doubled data`,
    );
  }

  #doubts(info: InfoFields, hasChanged: boolean | null, unlisted: number): string[] {
    const accepted = [
      hasChanged && 'changed while it was read, so the copy is not of one moment',
      hasChanged === null && 'may have changed while it was read',
      info.get('role') !== 'master' && "may be a replica that lacks its master's latest writes",
    ];
    return [
      ...(this.#digests ? [] : accepted),
      unlisted > 0 && `did not list ${unlisted} of its keys, which are expired, deleted or hidden`,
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
