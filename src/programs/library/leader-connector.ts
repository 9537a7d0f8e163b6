/** An ioredis connector that connects to the current leader, which it looks up in the in-process cluster. */

import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { AbstractConnector, RedisOptions } from 'ioredis';
import { type Board, connectToLeader, findLeader } from '../../engines/cluster/index.js';

/** How long `disconnect()` waits for a node to close the connection. A paused node never does. */
const disconnectMsMax = 50;

/** The error message by which ioredis, and libraries built on it, recognize a closed client. */
export const closedMessage = 'Connection is closed.';

interface ConnectorHooks {
  /** Each attempt to connect waits for this. It is called after the client's constructor has returned. */
  beforeConnect(): Promise<unknown>;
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

    constructor(options: unknown) {
      super(disconnectMsMax);
      this.#options = options as RedisOptions;
    }

    async connect(): Promise<Socket> {
      this.connecting = true;
      if (await findLeader(board, () => this.connecting)) await hooks.beforeConnect();
      const leader = await findLeader(board, () => this.connecting);
      if (!leader) throw new Error(closedMessage);
      const { tls } = this.#options;
      // Accept any certificate signed by the cluster's CA, without checking its host name.
      const stream = connectToLeader(board, leader, (socket) =>
        tls ? connectTls({ checkServerIdentity: () => undefined, ...tls, socket }) : socket,
      );
      this.stream = stream;
      // An error may occur before ioredis attaches its own listener. ioredis looks for it in `firstError`.
      stream.on('error', (error) => {
        this.firstError = error;
      });
      return stream.once('close', () => hooks.onClose(stream));
    }
  };
}
