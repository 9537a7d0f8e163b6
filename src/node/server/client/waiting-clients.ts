/**
 * Tracks clients blocked in BLPOP, XREAD BLOCK and similar commands. Each command has run and found nothing, and is
 * retried when one of its keys gets data. A retry that may take data is a log entry, so only as many commands are retried
 * as the data can serve, in arrival order. Blocking leaves no replicated state, so a leader change neither loses nor
 * repeats anything.
 */

import {
  assertPresent,
  type ByteString,
  errorReply,
  nullArrayReply,
  type Reply,
  type Wait,
} from '../../../core/base/index.ts';
import {
  type Demand,
  databaseCount,
  demandsOf,
  type Keyspace,
  supplyFor,
} from '../../../core/kv/index.ts';
import { timerMsMax } from '../server-limits.ts';
import type { CommandOrigin, PendingCommand } from './pending-command.ts';

export const unblockedReply = errorReply('UNBLOCKED client unblocked via CLIENT UNBLOCK');

interface WaitingClient {
  readonly command: PendingCommand;
  readonly queues: Set<Queue>;
  /** How many elements the command takes at most. */
  readonly countMax: number;
  readonly timer: NodeJS.Timeout | null;
  /** True while the blocked command, such as BLPOP, has been resubmitted and its result is not yet known. */
  isTrying: boolean;
  /**
   * The reply of a timeout or CLIENT UNBLOCK that came during a retry of the blocked command. The retry may still find
   * data, so this reply is held back, and sent only if it finds none.
   */
  lastReply: Reply | null;
}

/** The clients that wait for the same data, in arrival order. */
interface Queue {
  readonly database: number;
  readonly demand: Demand;
  readonly clients: Set<WaitingClient>;
}

/** Tells apart the queues of one key. */
function nameOf({ type, group, afterId }: Demand): string {
  return group === undefined ? `${type} ${afterId ?? ''}` : `group ${group}`;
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
  /** The queues, indexed by database number, key and name. */
  readonly #queues: Map<ByteString, Map<string, Queue>>[] = Array.from(
    { length: databaseCount },
    () => new Map(),
  );
  /** The queues that `#serve` has yet to look at. */
  readonly #due = new Set<Queue>();
  #isServing = false;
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
    client.isTrying = false;
    command.repeatWith(wait.args);
    if (client.lastReply) this.#finish(client, client.lastReply);
    // Data may have arrived after the command ran, and that change did not wake this client.
    else if ([...client.queues].some((queue) => this.#supplyOf(queue) === Number.POSITIVE_INFINITY))
      this.#try(client);
    else this.#serve(client.queues);
  }

  /** Stops tracking a blocked client. Must be called when its command has a reply or its connection has closed. */
  remove(origin: CommandOrigin): void {
    const client = this.#clients.get(origin);
    if (!client) return;
    if (client.timer) clearTimeout(client.timer);
    this.#clients.delete(origin);
    for (const queue of client.queues) this.#leave(queue, client);
    // The client may leave data that was meant for it. An endless supply has woken the others already.
    this.#serve([...client.queues].filter((queue) => Number.isFinite(this.#supplyOf(queue))));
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
      for (const [database, byKey] of this.#queues.entries())
        for (const key of byKey.keys()) keyspace.database(database).awaited.awaitKey(key);
      this.tryAll();
    }
    if (this.size === 0) return;
    for (const [database, byKey] of this.#queues.entries()) {
      if (byKey.size === 0) continue;
      for (const key of keyspace.database(database).awaited.takeChanged())
        this.#serve(byKey.get(key)?.values() ?? []);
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
    const { countMax = 1 } = wait;
    const queues = new Set(
      demandsOf(wait).map((demand) => this.#queueFor(command.database, demand)),
    );
    const client: WaitingClient = {
      command,
      queues,
      countMax,
      timer,
      isTrying: false,
      lastReply: null,
    };
    this.#clients.set(command.origin, client);
    for (const { clients } of queues) clients.add(client);
    return client;
  }

  #queueFor(database: number, demand: Demand): Queue {
    const byKey = assertPresent(this.#queues[database], 'a client waits in no database');
    if (!byKey.has(demand.key)) this.#keyspace.database(database).awaited.awaitKey(demand.key);
    return byKey
      .getOrInsertComputed(demand.key, () => new Map())
      .getOrInsertComputed(nameOf(demand), () => ({ database, demand, clients: new Set() }));
  }

  #leave({ database, demand, clients }: Queue, client: WaitingClient): void {
    clients.delete(client);
    if (clients.size > 0) return;
    const byKey = this.#queues[database];
    const byName = byKey?.get(demand.key);
    byName?.delete(nameOf(demand));
    if (byName?.size !== 0) return;
    byKey?.delete(demand.key);
    this.#keyspace.database(database).awaited.forget(demand.key);
  }

  #supplyOf({ database, demand }: Queue): number {
    return supplyFor(this.#handlers.keyspace().database(database), demand);
  }

  /** A client that is refused leaves its queues, which calls this again. That only adds to the loop, to spare the stack. */
  #serve(queues: Iterable<Queue>): void {
    for (const queue of queues) this.#due.add(queue);
    if (this.#isServing) return;
    this.#isServing = true;
    for (const queue of this.#due) {
      this.#due.delete(queue);
      this.#wakeFirst(queue);
    }
    this.#isServing = false;
  }

  /**
   * Retries the first clients of a queue until they can take all that there is, counting the retries under way. A retry
   * may take less, so the queue is served again whenever one ends.
   */
  #wakeFirst(queue: Queue): void {
    let left = this.#supplyOf(queue);
    const isEndless = left === Number.POSITIVE_INFINITY;
    for (const client of queue.clients) {
      if (left <= 0) return;
      if (!client.isTrying) this.#try(client);
      if (client.isTrying && !isEndless) left -= client.countMax;
    }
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
