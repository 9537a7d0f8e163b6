/** Listens on the primary port while any node runs, and connects each client to the leader. */

import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { isSupported, type NodeView, servingLeaderOf } from '../../../core/control/index.js';
import { listen } from '../../../node/platform/index.js';
import { loopback } from '../threads/node-settings.js';
import type { Board } from '../watch/board.js';
import { askSentinels } from './ask-sentinels.js';
import { connectToLeader, delay } from './leader-connection.js';
import { relayConnection } from './relayed-connection.js';
import type { ReplyLoss } from './reply-loss.js';
import { EncryptedTap, RespTap } from './taps.js';

/** How long a new connection waits for a leader before it is closed. */
export const primaryWaitMsMax = 5000;
const redialMs = 10;
const sentinelIntervalMs = 50;
const connectionsMax = 10_000;
/** How often open connections look for a change of leader that a blocked main thread cannot report. */
const refreshIntervalMs = 250;

export class RelayServer {
  readonly #board: Board;
  readonly #loss: ReplyLoss;
  readonly #masterName: string;
  #port = 0;
  /** All waiting clients share one question to the Sentinels. */
  #sentinelsAnswer: Promise<NodeView | null> | null = null;
  readonly #server = createServer(
    { noDelay: true, allowHalfOpen: true, pauseOnConnect: true },
    (client) => void this.#serve(client),
  );

  /** `board` is this thread's copy of the cluster's view. */
  constructor(board: Board, loss: ReplyLoss, masterName: string) {
    this.#board = board;
    this.#loss = loss;
    this.#masterName = masterName;
    this.#server.maxConnections = connectionsMax;
    setInterval(() => board.refreshRows(), refreshIntervalMs);
  }

  /** Listens, and returns the port. @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION */
  async open(port: number): Promise<number> {
    this.#server.removeAllListeners('error');
    this.#port = await listen(this.#server, { host: loopback, port, flag: '--primary-port' });
    return this.#port;
  }

  /** @throws {LetoError} LETO_PORT_TAKEN if another program took the port during an outage */
  async follow(nodes: readonly NodeView[]): Promise<void> {
    const board = this.#board;
    for (const { id } of board.view.nodes)
      if (!nodes.some((node) => node.id === id)) board.publish({ type: 'nodeRemoved', id });
    for (const node of nodes) {
      const { id, report, ...facts } = node;
      if (!board.node(id)) board.publish({ type: 'nodeAdded', node });
      board.change(id, { ...facts, report: null });
      if (report) board.report(id, report);
    }
    if (this.#isAnyNodeUp() === this.#server.listening) return;
    if (this.#server.listening) this.#server.close();
    else await this.open(this.#port);
  }

  /** A paused node counts, because a Redis that is frozen still accepts connections. */
  #isAnyNodeUp(): boolean {
    return this.#board.view.nodes.some(({ state }) => state === 'running' || state === 'paused');
  }

  async #serve(client: Socket): Promise<void> {
    client.on('error', () => {});
    const leader = await this.#dial();
    if (!leader) return void client.destroy();
    const isEncrypted = this.#board.view.nodes.some(({ tls }) => tls);
    relayConnection(client, leader, new (isEncrypted ? EncryptedTap : RespTap)(this.#loss));
  }

  async #dial(): Promise<Socket | null> {
    const deadlineMs = performance.now() + primaryWaitMsMax;
    while (this.#isAnyNodeUp() && performance.now() < deadlineMs) {
      const leader = await this.#findLeader();
      if (leader) {
        const socket = connectToLeader(this.#board, leader, { takesShortcut: true });
        await Promise.race([once(socket, 'connect'), once(socket, 'close')]).catch(() => {});
        // Otherwise the leader has died, and the view does not show it yet.
        if (!socket.destroyed) return socket;
      }
      await delay(redialMs);
    }
    return null;
  }

  async #findLeader(): Promise<NodeView | null> {
    this.#board.refreshRows();
    const { view } = this.#board;
    const leader = servingLeaderOf(view);
    if (leader || isSupported(view, 'raft')) return leader;
    this.#sentinelsAnswer ??= askSentinels(view, this.#masterName).finally(() => {
      setTimeout(() => {
        this.#sentinelsAnswer = null;
      }, sentinelIntervalMs);
    });
    return this.#sentinelsAnswer;
  }
}
