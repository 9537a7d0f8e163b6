/** An ioredis connector that waits until the cluster's view has a leader, and then connects to it through the relay. */

import { connect, Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import type { AbstractConnector, RedisOptions } from 'ioredis';
import {
  isEndOfCluster,
  isSupported,
  leaderOf,
  type NodeView,
  servingLeaderOf,
} from '../../core/control/index.ts';
import { type Board, delay, findLeader } from '../../engines/cluster/index.ts';
import { keepAliveDuring } from './open-clusters.ts';

/** How long `disconnect()` waits for a node to close the connection. A paused node never does. */
const disconnectMsMax = 50;

/** How long a connection that the client is leaving waits for its last replies. A node's own request timeout is 5 s. */
const leaveMsMax = 6000;

/** The error message by which ioredis, and libraries built on it, recognize a closed client. */
export const closedMessage = 'Connection is closed.';

interface ConnectorHooks {
  /** Each attempt to connect waits for this. It is called after the client's constructor has returned. */
  beforeConnect(): Promise<unknown>;
  /** Called when a connection has closed, before ioredis learns of it. */
  onClose(stream: Socket): void;
}

/** What has become of the leader that a connection was opened to. */
type LeaderState = 'running' | 'paused' | 'gone';

const leaderStates = new WeakMap<Socket, LeaderState>();

/** The view tells of a fault before the method that injects it resolves, whereas the connection closes only later. */
export function leaderStateOf(stream: Socket): LeaderState {
  return leaderStates.get(stream) ?? 'running';
}

/** Half-closes a connection. The node still answers all that it has received, which shows what has run. */
export function leave(stream: Socket): void {
  if (!stream.writable) return;
  stream.end();
  void delay(leaveMsMax).then(() => stream.destroy());
}

/** `port` is the port of the relay whose connections close when the leader changes. */
export function leaderConnector(
  Connector: typeof AbstractConnector,
  board: Board,
  port: number,
  hooks: ConnectorHooks,
): new (
  options: unknown,
) => AbstractConnector {
  return class LeaderConnector extends Connector {
    readonly #options: RedisOptions;
    #hasTimedOut = false;

    constructor(options: unknown) {
      super(disconnectMsMax);
      this.#options = options as RedisOptions;
    }

    async connect(): Promise<Socket> {
      this.connecting = true;
      // A test may await `ready`. But a cluster that it left without a leader must not keep the process alive forever.
      const leader = await (this.#hasTimedOut ? this.#find() : keepAliveDuring(() => this.#find()));
      if (!this.connecting || board.isClosing) throw new Error(closedMessage);
      this.#hasTimedOut = leader === null;
      const stream = leader
        ? this.#secure(connect({ host: leader.host, port, noDelay: true }).unref())
        : failingSocket();
      this.stream = stream;
      // An error may occur before ioredis attaches its own listener. ioredis looks for it in `firstError`.
      stream.on('error', (error) => {
        this.firstError = error;
      });
      // After `connectCluster`, the nodes live on, and do not close the connection themselves.
      const stop = board.onEvent((event) => isEndOfCluster(event) && stream.destroy());
      const stopWatching = leader && watchLeader(board, leader, stream);
      return stream.once('close', () => {
        stop();
        stopWatching?.();
        hooks.onClose(stream);
      });
    }

    async #find(): Promise<NodeView | null> {
      const deadlineMs = performance.now() + (this.#options.connectTimeout || Infinity);
      const isWanted = () => this.connecting && performance.now() < deadlineMs;
      for (;;) {
        const leader = await findLeader(board, isWanted);
        if (!leader) return null;
        await hooks.beforeConnect();
        const latest = servingLeaderOf(board.view);
        if (latest?.id === leader.id) return latest;
      }
    }

    /** Accepts any certificate signed by the cluster's CA, without checking its host name. */
    #secure(socket: Socket): Socket {
      // ioredis has already replaced the name of a TLS profile with its options.
      const tls = this.#options.tls as ConnectionOptions | undefined;
      return tls ? connectTls({ checkServerIdentity: () => undefined, ...tls, socket }) : socket;
    }
  };
}

/** Keeps `leaderStateOf(stream)` current, and returns a function that stops. */
function watchLeader(board: Board, { id, report }: NodeView, stream: Socket): () => void {
  return board.onChange(() => {
    // A node that has restarted may lead again, but not on this connection.
    if (leaderStateOf(stream) === 'gone') return;
    const state = board.node(id)?.state;
    const now = leaderOf(board.view);
    const isReelected = isSupported(board.view, 'raft') && now?.report?.term !== report?.term;
    const isReplaced = now !== null && (now.id !== id || isReelected);
    const isUp = state === 'running' || state === 'paused';
    leaderStates.set(stream, isUp && !isReplaced ? state : 'gone');
  });
}

/** A connection that fails counts towards the retry limits of ioredis, whereas an exception would end the client. */
function failingSocket(): Socket {
  const socket = Object.assign(new Socket(), { connecting: true });
  void delay(0).then(() => socket.destroy());
  return socket;
}
