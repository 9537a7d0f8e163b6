/**
 * A client for tests that follows the leader through failovers. It uses the ioredis installed in the user's project,
 * because this package does not bundle ioredis. It uses neither the timers nor the connection events of ioredis, which
 * a test's fake timers hold back.
 */

import { createRequire } from 'node:module';
import type { Redis, RedisOptions } from 'ioredis';
import { badOption } from '../../core/base/index.ts';
import { type FollowerMode, isSupported } from '../../core/control/index.ts';
import { type Board, delay } from '../../engines/cluster/index.ts';
import { closedMessage, leaderConnector } from './leader-connector.ts';
import {
  type Command,
  isRefusal,
  nameOf,
  type QueuedCommand,
  resendIfRefused,
  UnansweredCommands,
} from './unanswered-commands.ts';

/** The shortest time between two connections of a client. A leader refuses writes throughout a transfer. */
const reconnectIntervalMs = 20;
/** How long other clients wait for the subscribers to subscribe on a new leader. */
const resubscribeMsMax = 1000;

const handshake = /^(hello|auth|select|client|readonly|info|himport)$/;
const addressOptions = ['host', 'port', 'path', 'sentinels', 'Connector'];

/** The private fields of ioredis 5 and 6 that this client uses. */
interface Internals {
  readonly offlineQueue: { unshift(item: QueuedCommand): void };
  readonly prevCondition?: Redis['condition'];
  manuallyClosing: boolean;
  readonly reconnectTimeout: NodeJS.Timeout | null;
}

const internals = (client: Redis) => client as unknown as Internals;
const atOnce = () => 0;

/** Some libraries make their own client from a copy of `client.options`. With these, it follows the leader too. */
const defaultOptions: RedisOptions = {
  host: '127.0.0.1',
  retryStrategy: atOnce,
  maxRetriesPerRequest: null,
  reconnectOnError: resendIfRefused,
};

/** Makes the clients of one cluster. They end with it, and keep the process alive only to await a leader or a reply. */
export class FollowingClients {
  readonly #board: Board;
  readonly #follower: FollowerMode;
  readonly #port: number;
  /** The clients that have subscribed at some time. */
  readonly #subscribers = new Set<Redis>();

  /** `port` is the port of the relay whose connections close when the leader changes. */
  constructor(board: Board, follower: FollowerMode, port: number) {
    this.#board = board;
    this.#follower = follower;
    this.#port = port;
  }

  /** @throws {LetoError} LETO_BAD_OPTION when ioredis is not installed, or an option names an address */
  create(options: RedisOptions): Redis {
    const address = addressOptions.find((name) => name in options);
    if (address)
      throw badOption(`client() finds the leader by itself; leave out the option ${address}`);
    return this.#create({ ...defaultOptions, ...options });
  }

  #create(options: RedisOptions): Redis {
    const { default: Client, AbstractConnector } = loadIoredis();
    const unanswered = new UnansweredCommands(() => client.stream, null);
    let interval = Promise.resolve();
    const Connector = leaderConnector(AbstractConnector, this.#board, {
      beforeConnect: async () => {
        await Promise.all([interval, isSubscribed(client) || this.#untilResubscribed()]);
        interval = delay(reconnectIntervalMs);
      },
      relayPort: () => this.#port,
      onRelayed: () => {},
      onClose: (stream) => {
        // A client that was made from a copy of this one's options shares the connector.
        if (stream !== client.stream) return;
        internals(client).manuallyClosing ||= this.#board.isClosing;
        requeue(client, unanswered);
        queueMicrotask(() => reconnect(client));
      },
    });
    const client: Redis = new Client({ ...options, Connector } as object);
    // Without this, the options would name the default port of Redis, where the user's own server may listen.
    Object.defineProperty(client.options, 'port', {
      get: () => this.#port,
      set() {},
      enumerable: true,
    });
    this.#intercept(client, unanswered);
    resendOnlyOnce(client, unanswered);
    // Libraries duplicate a client for pub/sub and blocking commands.
    client.duplicate = (override) => this.#create({ ...client.options, ...override }) as never;
    keepDatabase(client);
    // Connection errors are expected in a failover, and the client reconnects.
    return client.on('error', () => {});
  }

  #intercept(client: Redis, unanswered: UnansweredCommands): void {
    const send = client.sendCommand.bind(client);
    const laterStream = {
      isPipeline: true,
      destination: { redis: client },
      write: (bytes: string | Buffer) => client.stream.write(bytes),
    };
    let prepared: unknown = null;
    client.sendCommand = (command, pipeline) => {
      if (nameOf(command).endsWith('subscribe')) this.#subscribers.add(client);
      unanswered.add(command);
      const isWritten = client.status === 'ready' && client.stream.writable;
      if (isWritten) {
        if (prepared !== client.stream) this.#keepOrder(send);
        prepared = client.stream;
        unanswered.write({ command, select: client.condition?.select ?? 0 });
      }
      // In a handshake, ioredis 5 lets commands such as PUBLISH overtake its queue, unless they name a stream.
      const mustWait = client.status === 'connect' && !handshake.test(command.name);
      const result = send(command, pipeline ?? (mustWait ? (laterStream as never) : undefined));
      // Only now has a script chosen between EVAL and EVALSHA.
      if (isWritten) unanswered.watchForLoss(command);
      return result;
    };
  }

  /** Asks the node to refuse all writes that follow a refused one, even if it leads again by then. */
  #keepOrder(send: Redis['sendCommand']): void {
    if (!isSupported(this.#board.view, 'raft')) return;
    const command = new (loadIoredis().Command)('raft', ['follower', this.#follower, 'forwarder']);
    (send(command) as Promise<unknown>).catch(() => {});
  }

  /** Lets subscribers reach a new leader first, so that they hear what the other clients publish there. */
  #untilResubscribed(): Promise<unknown> {
    const pings = [...this.#subscribers].filter(isSubscribed).map((client) => client.ping());
    return Promise.race([Promise.allSettled(pings), delay(resubscribeMsMax)]);
  }
}

/**
 * If both `UnansweredCommands` and `reconnectOnError` resent a command, it would take effect twice. So the former resends
 * what a follower refused, and the latter what got any other error.
 */
function resendOnlyOnce(client: Redis, unanswered: UnansweredCommands): void {
  const handleError = client.handleReconnection.bind(client);
  client.handleReconnection = (error, item) => {
    if (isRefusal(error) || unanswered.isResending) return item.command.reject(error);
    handleError(error, item);
    unanswered.leaveToIoredis(item.command as Command);
  };
}

function isSubscribed(client: Redis): boolean {
  return Boolean((internals(client).prevCondition ?? client.condition)?.subscriber);
}

/** Puts the commands of a closed connection ahead of those that wait for the next one. */
function requeue(client: Redis, unanswered: UnansweredCommands): void {
  if (client.status === 'connect') {
    // ioredis never settles the commands of a broken handshake.
    for (const { command } of client.commandQueue.toArray()) unanswered.forget(command as Command);
  }
  if (client.status !== 'ready') return;
  client.commandQueue.clear();
  for (const queued of unanswered.takeForResend().reverse()) {
    if (client.options.autoResendUnfulfilledCommands)
      internals(client).offlineQueue.unshift(queued);
    else queued.command.reject(new Error(closedMessage));
  }
}

/** Reconnects without the timer of ioredis, unless the user chose a `retryStrategy`. The connector waits for a leader. */
function reconnect(client: Redis): void {
  const { reconnectTimeout } = internals(client);
  if (client.status !== 'reconnecting' || client.options.retryStrategy !== atOnce) return;
  if (reconnectTimeout === null) return;
  globalThis.clearTimeout(reconnectTimeout);
  client.connect().catch(() => {});
}

/** While it reconnects, ioredis would queue commands for its first database, and afterwards undo a SELECT among them. */
function keepDatabase(client: Redis): void {
  const connect = client.connect.bind(client);
  client.connect = (callback) => {
    const before = client.condition;
    const connected = connect(callback);
    if (before && client.condition) client.condition.select = before.select;
    return connected;
  };
  client.on('select', (select) => Object.assign(internals(client).prevCondition ?? {}, { select }));
}

function loadIoredis(): typeof import('ioredis') {
  try {
    return createRequire(import.meta.url)('ioredis');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error;
    throw badOption('client() needs ioredis; install it, or give cluster.url to another client');
  }
}
