/**
 * The places for HTTP connections. Clients that connect and say nothing would otherwise shut out those
 * that have something to ask.
 */

import type { Socket } from 'node:net';

export class HttpPlaces {
  readonly #placesMax: number;
  readonly #all = new Set<Socket>();
  /** The connections without a request yet, the oldest first. */
  readonly #silent = new Set<Socket>();

  constructor(placesMax: number) {
    this.#placesMax = placesMax;
  }

  /**
   * Gives a new connection a place. When none is free, the connection that has been silent for longest is
   * closed, and the new one when none is silent.
   */
  take(socket: Socket): void {
    if (this.#all.size >= this.#placesMax) {
      const [silent] = this.#silent;
      this.#leave(silent ?? socket);
      (silent ?? socket).destroy();
      if (!silent) return;
    }
    this.#all.add(socket);
    this.#silent.add(socket);
    socket.once('close', () => this.#leave(socket));
  }

  /** Must be called for each request. */
  hasAsked(socket: Socket): void {
    this.#silent.delete(socket);
  }

  #leave(socket: Socket): void {
    this.#all.delete(socket);
    this.#silent.delete(socket);
  }
}
