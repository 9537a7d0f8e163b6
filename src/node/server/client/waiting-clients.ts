/**
 * Tracks clients blocked in BLPOP, XREAD BLOCK and similar commands. Each command has run and found nothing, and is
 * retried, in arrival order, when one of its keys gets data. Blocking leaves no replicated state, so a leader change
 * neither loses nor repeats anything.
 */

import {
  type ByteString,
  errorReply,
  nullArrayReply,
  type Reply,
  type Wait,
} from '../../../core/base/index.ts';
import { databaseCount, type Keyspace, type Store } from '../../../core/kv/index.ts';
import { timerMsMax } from '../server-limits.ts';
import type { CommandOrigin, PendingCommand } from './pending-command.ts';

export const unblockedReply = errorReply('UNBLOCKED client unblocked via CLIENT UNBLOCK');

interface WaitingClient {
  readonly command: PendingCommand;
  wait: Wait;
  readonly timer: NodeJS.Timeout | null;
  /** True while the blocked command, such as BLPOP, has been resubmitted and its result is not yet known. */
  isTrying: boolean;
  /**
   * The reply of a timeout or CLIENT UNBLOCK that came during a retry of the blocked command. The retry may still find
   * data, so this reply is held back, and sent only if it finds none.
   */
  lastReply: Reply | null;
}

interface Handlers {
  /** Returns the current keyspace. Installing a snapshot from the leader replaces the object. */
  keyspace(): Keyspace;
  /** Resubmits a blocked command, such as BLPOP, to see whether it now finds data. */
  submit(command: PendingCommand): void;
}

export class WaitingClients {
  readonly #handlers: Handlers;
  readonly #clients = new Map<CommandOrigin, WaitingClient>();
  /** The blocked clients in arrival order, indexed by database number and then by key. */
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

  /** Blocks the client. Call whenever a blocking command has run and found no data. */
  foundNothing(command: PendingCommand, wait: Wait): void {
    const client = this.#clients.get(command.origin) ?? this.#add(command, wait);
    client.wait = wait;
    client.isTrying = false;
    command.repeatWith(wait.args);
    if (client.lastReply) this.#finish(client, client.lastReply);
    // Retry now if data arrived after the command ran, because that change did not wake this client.
    else if (wait.keys.some((key) => this.#hasNews(this.#storeOf(client), key, wait)))
      this.#try(client);
  }

  /** Stops tracking a blocked client. Must be called when its command has a reply or its connection has closed. */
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

  /** Ends a client's blocking command early, for CLIENT UNBLOCK. Returns false if it is not waiting for data. */
  unblock(origin: CommandOrigin, isError: boolean): boolean {
    const client = this.#clients.get(origin);
    if (client) this.#end(client, isError ? unblockedReply : nullArrayReply);
    return client !== undefined;
  }

  /** Call after each turn that has changed the state machine. Wakes the clients whose keys have changed. */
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

  /** Retries every blocked command. A node that is not the leader rejects or forwards them. */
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
      byKey?.getOrInsertComputed(key, () => new Set()).add(client);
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

  /**
   * Retries the commands of clients blocked on `key`, one client for each element of the key's value. For a stream, all
   * clients are retried, because reading a stream does not consume its entries.
   */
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
    // The client hung up while its command was in the log. Its connection is about to close, and it must take no data.
    if (client.command.origin.hasEnded) return;
    const refusal = client.command.refusal();
    if (refusal) {
      this.#finish(client, refusal);
      return;
    }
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
