/**
 * Limits the file descriptors that clients may use. All nodes in a process share one limit, and clients must never
 * starve storage or peer connections of descriptors.
 */

import type { Server, Socket } from 'node:net';
import { clientsMax } from '../server-limits.ts';

/** The most file descriptors reserved for storage, peers, the control socket and HTTP. */
const reservedMax = 256;

type Admission = 'accept' | 'refuse' | 'hangUp';

/** Returns how many file descriptors clients may not use: 25 % of the limit, up to `reservedMax`. */
export function reservedDescriptors(descriptorsMax: number): number {
  return Math.min(reservedMax, Math.ceil(descriptorsMax / 4));
}

/**
 * Decides whether to admit a client. Its descriptor number measures usage across the whole process, because the system
 * assigns the lowest free number. A refused client holds its descriptor until it has read the error, so once half of
 * the reserve is used, new clients are dropped without an error.
 */
export function admit(descriptor: number, descriptorsMax: number): Admission {
  const reserved = reservedDescriptors(descriptorsMax);
  if (descriptor < descriptorsMax - reserved) return 'accept';
  return descriptor < descriptorsMax - Math.floor(reserved / 2) ? 'refuse' : 'hangUp';
}

/**
 * Drops new connections that would use the descriptors reserved for storage and peers. Hooks the raw `connection`
 * event, so that sockets that have not finished a TLS handshake are covered too.
 */
export function keepReserve(server: Server, descriptorsMax: number): void {
  server.on('connection', (socket: Socket) => {
    if (admit(descriptorOf(socket), descriptorsMax) === 'hangUp') socket.destroy();
  });
}

/** Returns how many clients the file descriptor limit allows. Descriptors up to `listener` count as in use. */
export function clientsWithin(descriptorsMax: number, listener: number): number {
  const free = descriptorsMax - reservedDescriptors(descriptorsMax) - listener - 1;
  return Math.max(0, Math.min(clientsMax, free));
}

/** Returns a socket's file descriptor, or -1 if Node does not expose one. */
export function descriptorOf(socket: Socket | Server): number {
  const { _handle: handle } = socket as typeof socket & { _handle?: { fd?: number } | null };
  return handle?.fd ?? -1;
}
