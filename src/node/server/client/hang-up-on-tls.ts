/** Notices a client that speaks TLS to a port without it. */

import type { Socket } from 'node:net';

/** The first byte that a TLS client sends; no command begins with it. */
const tlsHandshakeByte = 0x16;

/** Closes the connection of a TLS client, which could not understand a plain error reply. */
export function hangUpOnTls(socket: Socket, [first]: Buffer): void {
  if (first === tlsHandshakeByte) socket.destroy();
}
