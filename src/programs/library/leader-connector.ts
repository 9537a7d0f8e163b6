/** An ioredis connector that connects to the current leader, which it looks up in the cluster's view. */

import { connect, Socket } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import type { AbstractConnector, RedisOptions } from 'ioredis';
import { isEndOfCluster, type NodeView, servingLeaderOf } from '../../core/control/index.ts';
import { type Board, connectToLeader, delay, findLeader } from '../../engines/cluster/index.ts';
import { keepAliveDuring } from './open-clusters.ts';

/** How long `disconnect()` waits for a node to close the connection. A paused node never does. */
const disconnectMsMax = 50;

/** The error message by which ioredis, and libraries built on it, recognize a closed client. */
export const closedMessage = 'Connection is closed.';

interface ConnectorHooks {
  /** Each attempt to connect waits for this. It is called after the client's constructor has returned. */
  beforeConnect(): Promise<unknown>;
  /** Returns the port of the relay through which to connect, if the cluster has a primary port. */
  relayPort(): number | null | undefined;
  /** Called with the local port of each new connection to the primary port. */
  onRelayed(localPort: number): void;
  /** Called when a connection has closed, before ioredis learns of it. */
  onClose(stream: Socket): void;
}

export function leaderConnector(
  Connector: typeof AbstractConnector,
  board: Board,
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
      const stream = leader ? this.#open(leader) : failingSocket();
      this.stream = stream;
      // An error may occur before ioredis attaches its own listener. ioredis looks for it in `firstError`.
      stream.on('error', (error) => {
        this.firstError = error;
      });
      // After `connectCluster`, the nodes live on, and do not close the connection themselves.
      const stop = board.onEvent((event) => isEndOfCluster(event) && stream.destroy());
      return stream.once('close', () => {
        stop();
        hooks.onClose(stream);
      });
    }

    /** Goes through the primary port if there is one, so that a lost reply can hit this client like any other. */
    #open(leader: NodeView): Socket {
      const port = hooks.relayPort();
      if (!port) return connectToLeader(board, leader, { wrap: (socket) => this.#secure(socket) });
      const tcp = connect({ host: leader.host, port, noDelay: true }).unref();
      return this.#secure(tcp.once('connect', () => hooks.onRelayed(tcp.localPort ?? 0)));
    }

    async #find(): Promise<NodeView | null> {
      const deadlineMs = performance.now() + (this.#options.connectTimeout || Infinity);
      const isWanted = () => this.connecting && performance.now() < deadlineMs;
      for (;;) {
        const leader = await findLeader(board, isWanted);
        if (!leader) return null;
        await hooks.beforeConnect();
        if (servingLeaderOf(board.view)?.id === leader.id) return leader;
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

/** A connection that fails counts towards the retry limits of ioredis, whereas an exception would end the client. */
function failingSocket(): Socket {
  const socket = Object.assign(new Socket(), { connecting: true });
  void delay(0).then(() => socket.destroy());
  return socket;
}
