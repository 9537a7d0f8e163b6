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
import { type Command, effectOf, nameOf } from './command-effects.ts';
import { closedMessage, leaderConnector, leaderStateOf, leave } from './leader-connector.ts';
import {
  isReplyError,
  type QueuedCommand,
  resendIfRefused,
  UnansweredCommands,
} from './unanswered-commands.ts';
import { type Tag, WriteSessions } from './write-sessions.ts';

type SendRaft = (args: Command['args'], stream?: Stream) => Promise<unknown>;
type Stream = NonNullable<Parameters<Redis['sendCommand']>[1]>;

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
    const isDefaultUser = (options.username || 'default') === 'default';
    const sessions = new WriteSessions(isSupported(this.#board.view, 'raft'), isDefaultUser);
    const unanswered = new UnansweredCommands(() => client.stream, sessions);
    let interval = Promise.resolve();
    const Connector = leaderConnector(AbstractConnector, this.#board, this.#port, {
      beforeConnect: async () => {
        await Promise.all([interval, isSubscribed(client) || this.#untilResubscribed()]);
        interval = delay(reconnectIntervalMs);
      },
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
    this.#intercept(client, unanswered, sessions);
    resendOnlyOnce(client, unanswered);
    // Libraries duplicate a client for pub/sub and blocking commands.
    client.duplicate = (override) => this.#create({ ...client.options, ...override }) as never;
    keepDatabase(client);
    // Connection errors are expected in a failover, and the client reconnects.
    return client.on('error', () => {});
  }

  #intercept(client: Redis, unanswered: UnansweredCommands, sessions: WriteSessions): void {
    const send = client.sendCommand.bind(client);
    const { Command } = loadIoredis();
    // The library's own commands are neither tracked nor resent.
    const sendRaft: SendRaft = (args, stream) =>
      send(new Command('raft', args), stream) as Promise<unknown>;
    const laterStream = streamOf(client, (bytes) => client.stream.write(bytes));
    // A pipeline counts the writes to its stream, so a tag and its command must make one.
    const taggedStream = ({ args, isUsers }: Tag, pipeline?: Stream) => {
      let tagBytes: string | Buffer = '';
      const tagStream = streamOf(client, (bytes) => (tagBytes = bytes));
      sendRaft(['session', ...args], tagStream).catch((error) => {
        if (isReplyError(error) && !isUsers) sessions.noteRefusedTag(error);
      });
      return streamOf(client, (bytes) =>
        (pipeline ?? client.stream).write(joined(tagBytes, bytes)),
      );
    };
    // In a handshake, ioredis 5 lets commands such as PUBLISH overtake its queue, unless they name a stream.
    const waitingStream = ({ name }: Command) =>
      client.status === 'connect' && !handshake.test(name) ? laterStream : undefined;
    let prepared: unknown = null;
    client.sendCommand = (command, pipeline) => {
      if (nameOf(command).endsWith('subscribe')) this.#subscribers.add(client);
      unanswered.add(command);
      if (client.status === 'ready') leaveLostLeader(client, command, sessions);
      if (client.status !== 'ready' || !client.stream.writable)
        return send(command, pipeline ?? waitingStream(command));
      if (prepared !== client.stream) this.#keepOrder(sendRaft, unanswered, sessions);
      prepared = client.stream;
      const tag = unanswered.write({ command, select: client.condition?.select ?? 0 });
      return send(command, tag ? taggedStream(tag, pipeline) : pipeline);
    };
  }

  /** Asks the node to refuse all writes that follow a refused one, even if it leads again by then. */
  #keepOrder(sendRaft: SendRaft, unanswered: UnansweredCommands, sessions: WriteSessions): void {
    if (!isSupported(this.#board.view, 'raft')) return;
    sendRaft(['follower', this.#follower, 'forwarder']).then(
      () => {
        sessions.noteGreeting(true);
        // A node that forwards commands may find a leader for a later one.
        if (this.#follower !== 'proxy') unanswered.noteOrderIsKept();
      },
      (error) => isReplyError(error) && sessions.noteGreeting(false),
    );
  }

  /** Lets subscribers reach a new leader first, so that they hear what the other clients publish there. */
  #untilResubscribed(): Promise<unknown> {
    const pings = [...this.#subscribers].filter(isSubscribed).map((client) => client.ping());
    return Promise.race([Promise.allSettled(pings), delay(resubscribeMsMax)]);
  }
}

/**
 * A write to a leader that is known to be lost would only become uncertain. This makes ioredis queue it for the next
 * connection instead.
 */
function leaveLostLeader(client: Redis, command: Command, sessions: WriteSessions): void {
  const state = leaderStateOf(client.stream);
  const { pipelineIndex } = command as { pipelineIndex?: number };
  // A pipeline must be written completely or not at all, so its first command decides.
  if (state === 'running' || pipelineIndex || !client.options.enableOfflineQueue) return;
  // A paused leader may go on, so it still gets a single command that could be resent.
  const mayResend =
    pipelineIndex === undefined && sessions.isAvailable && effectOf(command) !== 'unlogged';
  if (state === 'gone' || !mayResend) leave(client.stream);
}

/** Returns a stream that ioredis takes for that of a pipeline, and so writes the bytes of a command to. */
function streamOf(client: Redis, write: (bytes: string | Buffer) => unknown): Stream {
  return { isPipeline: true, destination: { redis: client }, write } as never;
}

function joined(first: string | Buffer, second: string | Buffer): string | Buffer {
  if (typeof first === 'string' && typeof second === 'string') return first + second;
  return Buffer.concat([Buffer.from(first), Buffer.from(second)]);
}

/** A command that the user's `reconnectOnError` resends is a new one, so it is asked only where that is safe. */
function resendOnlyOnce(client: Redis, unanswered: UnansweredCommands): void {
  const handleError = client.handleReconnection.bind(client);
  client.handleReconnection = (error, item) => {
    const command = item.command as Command;
    if (!unanswered.mayLeaveToIoredis(command, error)) return command.reject(error);
    handleError(error, item);
    unanswered.leaveToIoredis(command);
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
  // Libraries recognize by `closedMessage` that they have disconnected a blocked client themselves.
  const isResending =
    client.options.autoResendUnfulfilledCommands && !internals(client).manuallyClosing;
  for (const queued of unanswered.takeForResend(Boolean(isResending)).reverse()) {
    if (isResending) internals(client).offlineQueue.unshift(queued);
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
