/**
 * The clients that wait in BLPOP, XREAD with BLOCK and their relatives. Their commands have run and found
 * nothing; they run again, in the order in which they came, when a key that they named has something. Until
 * then the log holds nothing that matters of them, so a change of leaders neither loses nor repeats anything.
 */

import {
  type ByteString,
  errorReply,
  nullArrayReply,
  type Reply,
  type Wait,
} from '../../../core/base/index.js';
import { databaseCount, type Keyspace, type Store } from '../../../core/kv/index.js';
import { timerMsMax } from '../server-limits.js';
import type { CommandOrigin, PendingCommand } from './pending-command.js';

const unblockedReply = errorReply('UNBLOCKED client unblocked via CLIENT UNBLOCK');

interface WaitingClient {
  readonly command: PendingCommand;
  wait: Wait;
  readonly timer: NodeJS.Timeout | null;
  /** True while its command runs again. */
  isTrying: boolean;
  /** The reply with which the wait is to end, if the command finds nothing again. */
  lastReply: Reply | null;
}

interface Handlers {
  /** Returns the databases by now; a snapshot from the leader replaces them. */
  keyspace(): Keyspace;
  /** Runs a command again. */
  submit(command: PendingCommand): void;
}

export class WaitingClients {
  readonly #handlers: Handlers;
  readonly #clients = new Map<CommandOrigin, WaitingClient>();
  /** Those that wait for a key, the first one first, by the number of the database and by the key. */
  readonly #byKey: Map<ByteString, Set<WaitingClient>>[] = Array.from(
    { length: databaseCount },
    () => new Map(),
  );
  #keyspace: Keyspace;

  constructor(handlers: Handlers) {
    this.#handlers = handlers;
    this.#keyspace = handlers.keyspace();
  }

  get size(): number {
    return this.#clients.size;
  }

  has(origin: CommandOrigin): boolean {
    return this.#clients.has(origin);
  }

  /** Must be called when a command has found nothing for which it waits. */
  foundNothing(command: PendingCommand, wait: Wait): void {
    const client = this.#clients.get(command.origin) ?? this.#add(command, wait);
    client.wait = wait;
    client.isTrying = false;
    command.repeatWith(wait.args);
    if (client.lastReply) this.#finish(client, client.lastReply);
    // What came between its run and now woke nobody up.
    else if (wait.keys.some((key) => this.#hasNews(this.#storeOf(client), key, wait)))
      this.#try(client);
  }

  /** Must be called when a client's command has its reply, or its connection has closed. */
  remove(origin: CommandOrigin): void {
    const client = this.#clients.get(origin);
    if (!client) return;
    if (client.timer) clearTimeout(client.timer);
    this.#clients.delete(origin);
    const store = this.#storeOf(client);
    const byKey = this.#byKey[store.number];
    for (const key of client.wait.keys) {
      const others = byKey?.get(key);
      if (!others?.delete(client)) continue;
      store.awaited.forget(key);
      if (others.size === 0) byKey?.delete(key);
      else this.#wake(store, key);
    }
  }

  /** Ends the wait of a client. Returns false when it does not wait. */
  unblock(origin: CommandOrigin, isError: boolean): boolean {
    const client = this.#clients.get(origin);
    if (client) this.#end(client, isError ? unblockedReply : nullArrayReply);
    return client !== undefined;
  }

  /** Must be called after each turn: wakes up the clients whose keys have changed. */
  turnEnded(): void {
    const keyspace = this.#handlers.keyspace();
    if (keyspace !== this.#keyspace) {
      this.#keyspace = keyspace;
      for (const client of this.#clients.values()) this.#awaitKeys(client);
      this.tryAll();
    }
    if (this.size === 0) return;
    for (const [number, byKey] of this.#byKey.entries()) {
      if (byKey.size === 0) continue;
      const store = keyspace.database(number);
      for (const key of store.awaited.takeChanged()) this.#wake(store, key);
    }
  }

  /** Runs all commands again. A node that does not lead refuses them, or forwards them to the leader. */
  tryAll(): void {
    for (const client of this.#clients.values()) if (!client.isTrying) this.#try(client);
  }

  #add(command: PendingCommand, wait: Wait): WaitingClient {
    const timeoutMs = Math.min(wait.timeoutMs, timerMsMax);
    const onTimeout = () => this.#end(client, nullArrayReply);
    const timer = timeoutMs > 0 ? setTimeout(onTimeout, timeoutMs) : null;
    const client: WaitingClient = { command, wait, timer, isTrying: false, lastReply: null };
    this.#clients.set(command.origin, client);
    const byKey = this.#byKey[command.database];
    for (const key of new Set(wait.keys))
      byKey?.set(key, (byKey.get(key) ?? new Set()).add(client));
    this.#awaitKeys(client);
    return client;
  }

  #awaitKeys(client: WaitingClient): void {
    const { awaited } = this.#storeOf(client);
    for (const key of new Set(client.wait.keys)) awaited.awaitKey(key);
  }

  #storeOf({ command }: WaitingClient): Store {
    return this.#keyspace.database(command.database);
  }

  /** Lets as many clients try as there are elements. All that read a stream may have its entries. */
  #wake(store: Store, key: ByteString): void {
    const value = store.value(key);
    const isCollection = typeof value === 'object';
    const isCounted = isCollection && value.type !== 'stream';
    let left = isCounted ? value.size : Number.POSITIVE_INFINITY;
    for (const client of this.#byKey[store.number]?.get(key) ?? []) {
      if (left <= 0) return;
      const { type, needsKeys } = client.wait;
      const isWanted = isCollection && value.type === type;
      if (isWanted) left -= 1;
      if ((isWanted || needsKeys) && !client.isTrying) this.#try(client);
    }
  }

  #hasNews(store: Store, key: ByteString, { type, needsKeys, changeCount }: Wait): boolean {
    const value = store.value(key);
    const isWanted = typeof value === 'object' && value.type === type;
    return isWanted ? value.version > changeCount : needsKeys === true;
  }

  #try(client: WaitingClient): void {
    client.isTrying = true;
    this.#handlers.submit(client.command);
  }

  #end(client: WaitingClient, reply: Reply): void {
    if (client.isTrying) client.lastReply = reply;
    else this.#finish(client, reply);
  }

  #finish({ command }: WaitingClient, reply: Reply): void {
    this.remove(command.origin);
    command.resolve(reply);
    command.origin.proceed();
  }
}
