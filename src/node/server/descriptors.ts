/**
 * Whether a client may take one more descriptor. All nodes of a process share its descriptors, and a disk or a
 * peer must never lack one because of clients.
 */

import type { Server, Socket } from 'node:net';
import { clientsMax } from './server-limits.js';

/** The most descriptors that are kept for disks, peers, control and HTTP. */
const reservedMax = 256;

type Admission = 'accept' | 'refuse' | 'hangUp';

/** Returns how many descriptors clients may not take: a quarter of a low limit. */
export function reservedDescriptors(descriptorsMax: number): number {
  return Math.min(reservedMax, Math.ceil(descriptorsMax / 4));
}

/**
 * Decides about a new client by the number of its descriptor. The system gives the lowest free
 * number, so all lower ones are in use, whichever node or disk of this process uses them. A refused
 * client keeps its descriptor until it has read why; with half of the reserve gone there is none
 * for that.
 */
export function admit(descriptor: number, descriptorsMax: number): Admission {
  const reserved = reservedDescriptors(descriptorsMax);
  if (descriptor < descriptorsMax - reserved) return 'accept';
  return descriptor < descriptorsMax - Math.floor(reserved / 2) ? 'refuse' : 'hangUp';
}

/**
 * Hangs up on connections to a server that nothing but a disk or a peer may have. Those in a TLS handshake count too,
 * though the server tells of them later or never.
 */
export function keepReserve(server: Server, descriptorsMax: number): void {
  server.on('connection', (socket: Socket) => {
    if (admit(descriptorOf(socket), descriptorsMax) === 'hangUp') socket.destroy();
  });
}

/**
 * Returns how many clients fit. `listener` is the descriptor of the port that they come to; all
 * lower ones are in use.
 */
export function clientsWithin(descriptorsMax: number, listener: number): number {
  const free = descriptorsMax - reservedDescriptors(descriptorsMax) - listener - 1;
  return Math.max(0, Math.min(clientsMax, free));
}

/** Returns the number of a socket's descriptor, or -1 where it has none that Node tells. */
export function descriptorOf(socket: Socket | Server): number {
  const { _handle: handle } = socket as typeof socket & { _handle?: { fd?: number } | null };
  return handle?.fd ?? -1;
}
