/** Limits the number and lifetime of Raft port connections that are still in the handshake, and so untrusted. */

import type { Socket } from 'node:net';

/** How long a connection may take to finish the handshake, including authentication, before it is closed. */
export const helloTimeoutMs = 5000;
/** The most connections that may be in the handshake. Beyond this, one is evicted. */
export const pendingHandshakesMax = 64;

interface PendingHandshake {
  readonly socket: Socket;
  readonly address: string;
  readonly timer: NodeJS.Timeout;
}

export class PendingHandshakes {
  /**
   * The pending connections, oldest first. The key is the remote address and port, because TLS
   * wraps a connection in another socket.
   */
  readonly #pending = new Map<string, PendingHandshake>();

  add(socket: Socket): void {
    socket.on('error', () => {});
    const { remoteAddress: address } = socket;
    // The other end has closed the connection already.
    if (address === undefined) {
      socket.destroy();
      return;
    }
    const key = remoteKeyOf(socket);
    const timer = setTimeout(() => socket.destroy(), helloTimeoutMs);
    this.#pending.set(key, { socket, address, timer });
    socket.once('close', () => {
      if (this.#pending.get(key)?.socket === socket) this.#forget(key);
    });
    if (this.#pending.size > pendingHandshakesMax) this.#evictOldestOfLargestGroup();
  }

  /** Stops tracking a connection whose handshake has succeeded, and cancels its timeout. */
  release(socket: Socket): void {
    this.#forget(remoteKeyOf(socket));
  }

  destroyAll(): void {
    for (const { socket } of this.#pending.values()) socket.destroy();
  }

  #forget(key: string): void {
    clearTimeout(this.#pending.get(key)?.timer);
    this.#pending.delete(key);
  }

  /** Closes the oldest pending handshake of the address that has the most, so one host cannot lock out the others. */
  #evictOldestOfLargestGroup(): void {
    const groups = Map.groupBy(this.#pending, ([, { address }]) => address);
    const [largest] = [...groups.values()].sort((a, b) => b.length - a.length);
    const key = largest?.[0]?.[0] ?? '';
    this.#pending.get(key)?.socket.destroy();
    this.#forget(key);
  }
}

function remoteKeyOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress}:${remotePort}`;
}
