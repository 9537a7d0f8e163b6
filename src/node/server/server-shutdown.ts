/** Graceful server shutdown: stop accepting, wait for clients to disconnect, then wait for the port to close. */

import { once } from 'node:events';
import type { Server } from 'node:net';
import { setTimeout } from 'node:timers/promises';

/** How long a node that stops gracefully waits for its clients to move to the new leader. */
const clientsLeaveMsMax = 1000;

export class ServerShutdown {
  readonly #server: Server;
  #closed: Promise<unknown> | null = null;

  constructor(server: Server) {
    this.#server = server;
  }

  /** Accepts no new connections; the open ones are still served. Later calls do nothing. */
  begin(): void {
    if (this.#closed) return;
    this.#closed = once(this.#server, 'close');
    this.#server.close();
  }

  /**
   * Resolves when all clients have disconnected, or after a timeout. Keeping connections open meanwhile lets clients
   * learn the new leader from a reply.
   */
  async untilClientsLeave(waitMsMax = clientsLeaveMsMax): Promise<void> {
    const timeout = new AbortController();
    const { signal } = timeout;
    await Promise.race([this.#closed, setTimeout(waitMsMax, null, { signal }).catch(() => {})]);
    timeout.abort();
  }

  /** Resolves when the port is free and all connections are closed. */
  async done(): Promise<void> {
    this.begin();
    await this.#closed;
  }
}
