/** The connections of a primary port with `keepConnections`. Each stays on its node, whichever node leads. */

import type { Socket } from 'node:net';
import {
  type ConnectionMarks,
  leaderOf,
  type NodeId,
  type NodeView,
  type TlsSettings,
} from '../../../core/control/index.ts';
import type { Board } from '../watch/board.ts';
import { connectToNode, delay, drainMsMax, secure } from './leader-connection.ts';

export class KeptConnections {
  readonly #board: Board;
  readonly #marks: ConnectionMarks | null;
  readonly #tls: TlsSettings | null;
  readonly #nodes = new Map<Socket, NodeId>();

  /** `marks` is null for real Redis. There, a failover spares the connections that go straight to a server's Unix socket. */
  constructor(board: Board, marks: ConnectionMarks | null, tls: TlsSettings | null) {
    this.#tls = tls;
    this.#board = board;
    this.#marks = marks;
  }

  connect(node: NodeView): Socket {
    const socket = secure(connectToNode(this.#board.view, node, true), this.#tls);
    this.#nodes.set(socket, node.id);
    socket.once('connect', () => {
      const { localPort = 0 } = socket;
      this.#marks?.add(node.id, localPort);
      socket.once('close', () => this.#marks?.delete(node.id, localPort));
    });
    return socket.once('close', () => this.#nodes.delete(socket));
  }

  /**
   * Closes the connections to nodes that no longer lead. Each node first answers what it has received, because a client
   * would send an unanswered command again.
   */
  async closeLeftBehind(): Promise<void> {
    const leader = leaderOf(this.#board.view);
    const leftBehind = [...this.#nodes]
      .filter(([, id]) => id !== leader?.id)
      .map(([socket]) => socket);
    const closed = leftBehind.map(
      (socket) => new Promise((resolve) => socket.end().once('close', resolve)),
    );
    await Promise.race([Promise.all(closed), delay(drainMsMax)]);
    for (const socket of leftBehind) socket.destroy();
  }
}
