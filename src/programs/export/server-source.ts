/** Reads all data from a running server or a cluster's snapshot, using only ordinary client commands. */

import { KeyReader } from './key-reader.js';
import type { RedisServer } from './redis-server.js';
import { errorTextOf, replyFields, replyItems, replyText } from './replies.js';
import { askOrFail, keysByDatabase, knowsCommand, type Responder, refusalBy } from './responder.js';
import { type CopySource, type CopyStep, copyError, pieceElementsMax } from './steps.js';

export class ServerSource implements CopySource {
  readonly label: string;
  readonly isLive: boolean;
  readonly clockAheadMs: number;
  warnings: readonly string[] = [];
  readonly #responder: Responder;
  readonly #server: RedisServer | null;

  private constructor(responder: Responder, server: RedisServer | null, clockAheadMs: number) {
    this.label = responder.label;
    this.isLive = server !== null;
    this.clockAheadMs = clockAheadMs;
    this.#responder = responder;
    this.#server = server;
  }

  static live(server: RedisServer): ServerSource {
    return new ServerSource(server, server, server.clockAheadMs);
  }

  /** Creates a source for a snapshot, whose data and clock never change. */
  static frozen(responder: Responder, clockAheadMs: number): ServerSource {
    return new ServerSource(responder, null, clockAheadMs);
  }

  async countKeys(): Promise<number> {
    return (await keysByDatabase(this.#responder)).reduce((sum, count) => sum + count, 0);
  }

  async *read(): AsyncGenerator<readonly CopyStep[]> {
    const source = this.#responder;
    const writesBefore = await this.#countWrites();
    const reader = await KeyReader.of(source);
    yield await this.#readLibraries();
    yield await this.#findIndexes();
    let isComplete = true;
    for (const [database, announced] of (await keysByDatabase(source)).entries()) {
      if (announced === 0) continue;
      const select = ['SELECT', `${database}`];
      await askOrFail(source, select);
      yield [select];
      const count = yield* this.#readDatabase(reader);
      // Redis's DBSIZE includes expired keys that are not yet deleted, so SCAN may find fewer.
      isComplete &&= count === announced || (this.isLive && count < announced);
    }
    const hasChanged = reader.changedCount > 0 || (await this.#countWrites()) > writesBefore;
    if (isComplete && !hasChanged) return;
    if (!this.isLive) throw copyError(`${this.label} did not yield all that it has counted`);
    this.warnings = [
      `${this.label} changed while it was read, so the copy is not of one moment; for an exact copy, stop its writers and import again`,
    ];
  }

  /** Yields the commands for every key in the selected database, and returns the number of keys scanned. */
  async *#readDatabase(reader: KeyReader): AsyncGenerator<readonly CopyStep[], number> {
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

  /** Returns the server's change counter, to detect concurrent writes; 0 if it is not available. */
  async #countWrites(): Promise<number> {
    return Number((await this.#server?.info())?.get('rdb_changes_since_last_save') ?? 0);
  }

  async #readLibraries(): Promise<CopyStep[]> {
    if (!(await knowsCommand(this.#responder, 'FUNCTION'))) return [];
    const list = ['FUNCTION', 'LIST', 'WITHCODE'];
    const [reply] = await this.#responder.askAll([list]);
    const error = errorTextOf(reply);
    if (error?.startsWith('NOPERM'))
      return [{ what: 'functions, which this user may not list', name: null }];
    if (error !== null) throw refusalBy(this.#responder, list, error);
    return replyItems(reply)
      .map((library) => replyText(replyFields(library).get('library_code')))
      .map((code) => ['FUNCTION', 'LOAD', 'REPLACE', code]);
  }

  /** Reports RediSearch indexes as not copyable: they are stored outside the keyspace. */
  async #findIndexes(): Promise<CopyStep[]> {
    const [reply] = await this.#responder.askAll([['FT._LIST']]);
    const names = reply?.type === 'array' ? reply.items.map(replyText) : [];
    return names.map((name) => ({ what: 'search indexes', name }));
  }
}
