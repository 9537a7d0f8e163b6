/** What the RESP port and the HTTP port share: renewing certificates, and shutting down gracefully. */

import { once } from 'node:events';
import type { Server } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import type { NodeSettings } from '../../../core/control/index.ts';
import { renewCertificates } from '../../transport/index.ts';

/** How long a node that stops gracefully waits for its clients to move to the new leader. */
const clientsLeaveMsMax = 1000;

export abstract class ClientPort<S extends Server = Server> {
  protected readonly server: S;
  readonly #settings: NodeSettings;
  #closed: Promise<unknown> | null = null;

  constructor(server: S, settings: NodeSettings) {
    this.server = server;
    this.#settings = settings;
  }

  /** Makes new connections use the TLS certificates in the node's settings. Must be called when those change. */
  renewCertificates(): void {
    renewCertificates(this.server, this.#settings.tls);
  }

  /** Accepts no new connections; the open ones are still served. Later calls do nothing. */
  stopListening(): void {
    if (this.#closed) return;
    this.#closed = once(this.server, 'close');
    this.server.close();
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
  async close(): Promise<void> {
    this.stopListening();
    await this.#closed;
  }
}
