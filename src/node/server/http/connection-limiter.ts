/** Limits the number of HTTP connections, so that clients that never send a request cannot lock others out. */

import type { Socket } from 'node:net';

export class ConnectionLimiter {
  readonly #connectionsMax: number;
  readonly #all = new Set<Socket>();
  /** The connections without a request yet, the oldest first. */
  readonly #silent = new Set<Socket>();

  constructor(connectionsMax: number) {
    this.#connectionsMax = connectionsMax;
  }

  /** Admits a connection. At the limit, evicts the oldest that has sent no request, or else closes the new one. */
  take(socket: Socket): void {
    if (this.#all.size >= this.#connectionsMax) {
      const [silent] = this.#silent;
      this.#leave(silent ?? socket);
      (silent ?? socket).destroy();
      if (!silent) return;
    }
    this.#all.add(socket);
    this.#silent.add(socket);
    socket.once('close', () => this.#leave(socket));
  }

  /** Call for each request. Protects the connection from eviction. */
  markActive(socket: Socket): void {
    this.#silent.delete(socket);
  }

  #leave(socket: Socket): void {
    this.#all.delete(socket);
    this.#silent.delete(socket);
  }
}
