/** A port that relays to whichever node leads, as the primary endpoint of a managed Redis does. */

import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { listen, relay } from '../../../node/platform/index.js';
import { loopback } from '../threads/node-settings.js';
import type { Board } from '../watch/board.js';
import { connectToLeader, delay, findLeader } from './leader-connection.js';
import { ReplyLoss } from './reply-loss.js';

/** How long a new connection waits for a leader before it is closed. */
export const primaryWaitMsMax = 5000;
const redialMs = 20;
const connectionsMax = 10_000;

export class PrimaryPort {
  readonly replyLoss = new ReplyLoss();
  readonly #board: Board;
  readonly #clients = new Set<Socket>();
  readonly #server = createServer(
    { noDelay: true, allowHalfOpen: true, pauseOnConnect: true },
    (client) => void this.#serve(client),
  );

  constructor(board: Board) {
    this.#board = board;
    this.#server.maxConnections = connectionsMax;
  }

  /** Listens, and shows the port in the view. @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION */
  async open(port: number): Promise<void> {
    const address = { host: loopback, port, flag: '--primary-port' };
    this.#board.showPrimaryPort(await listen(this.#server.unref(), address));
  }

  close(): void {
    this.#server.close();
    for (const client of this.#clients) client.destroy();
  }

  async #serve(client: Socket): Promise<void> {
    this.#clients.add(client.unref());
    client.on('error', () => {}).once('close', () => this.#clients.delete(client));
    const leader = await this.#dial();
    if (!leader) return void client.destroy();
    const isEncrypted = this.#board.view.nodes.some(({ tls }) => tls);
    relay(client, leader, this.replyLoss.filterFor(leader, isEncrypted));
    client.resume();
  }

  async #dial(): Promise<Socket | null> {
    const deadlineMs = performance.now() + primaryWaitMsMax;
    for (;;) {
      const leader = await findLeader(this.#board, () => performance.now() < deadlineMs);
      if (!leader) return null;
      const socket = connectToLeader(this.#board, leader);
      await Promise.race([once(socket, 'connect'), once(socket, 'close')]).catch(() => {});
      if (!socket.destroyed) return socket;
      // The leader has died, and the view does not show it yet.
      await delay(redialMs);
    }
  }
}
