/**
 * Limits how many TLS handshakes a server starts at a time. Each takes 1-2 ms of CPU time, and Node would run all
 * pending ones back to back: 1,000 clients reconnecting after a failover would stall the new leader into an election.
 */

import type { Server, Socket } from 'node:net';

/** How long a client may take for its first message, and then for the rest of its handshake. */
export const handshakeMsMax = 5000;
/** How many handshakes start per event loop iteration. */
const begunPerTurn = 4;
/** The record type of a TLS handshake, which is the first byte that a TLS client sends. */
const handshakeType = 0x16;
/** The type, the version and the length of a TLS record. */
const headerBytes = 5;

/** Adds handshake pacing to a TLS or HTTPS server, in place. Call before adding any `connection` listener. */
export function paceHandshakes<T extends Server>(server: T): T {
  const [begin] = server.listeners('connection') as ((socket: Socket) => void)[];
  server.removeAllListeners('connection');
  const arrived: Socket[] = [];
  const takeTurn = () => {
    for (const socket of arrived.splice(0, begunPerTurn))
      if (!socket.destroyed) begin?.call(server, socket);
    if (arrived.length > 0) setImmediate(takeTurn);
  };
  server.on('connection', (socket: Socket) => {
    untilFirstRecord(socket, () => {
      arrived.push(socket);
      if (arrived.length === 1) setImmediate(takeTurn);
    });
  });
  // Node reports a handshake timeout but leaves the socket open, which would keep the server from closing.
  server.on('tlsClientError', (_error, socket: Socket) => socket.destroy());
  return server;
}

/** Waits for a complete first TLS record or any non-TLS data, then pauses the socket and calls `onArrived`. */
function untilFirstRecord(socket: Socket, onArrived: () => void): void {
  let bytes: Buffer = Buffer.alloc(0);
  const timer = setTimeout(() => socket.destroy(), handshakeMsMax);
  const read = (chunk: Buffer) => {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes[0] === handshakeType && !holdsRecord(bytes)) return;
    clearTimeout(timer);
    socket.off('data', read).off('end', hangUp).pause();
    socket.unshift(bytes);
    onArrived();
  };
  const hangUp = () => socket.destroy();
  socket.on('error', () => {});
  socket.once('close', () => clearTimeout(timer));
  socket.on('end', hangUp).on('data', read);
}

function holdsRecord(bytes: Buffer): boolean {
  return bytes.length >= headerBytes && bytes.length >= headerBytes + bytes.readUInt16BE(3);
}
