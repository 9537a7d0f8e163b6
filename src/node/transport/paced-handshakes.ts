/**
 * Lets a server begin a few TLS handshakes at a time. Each takes a ms or two of computing, and by itself Node answers
 * all that have arrived at once: a thousand clients that come back after a failover would cost the new leader its term.
 */

import type { Server, Socket } from 'node:net';

/** How long a client may take for its first message, and then for the rest of its handshake. */
export const handshakeMsMax = 5000;
/** How many handshakes begin before the event loop goes round. */
const begunPerTurn = 4;
/** The first byte of a TLS client. */
const handshakeType = 0x16;
/** The type, the version and the length of a TLS record. */
const headerBytes = 5;

/**
 * Changes a server of `node:tls` or `node:https`, and returns it. It must have no listeners of `connection` but its own
 * yet.
 */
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
  // Node only reports a handshake that has timed out. Its socket would stay, and keep the server from closing.
  server.on('tlsClientError', (_error, socket: Socket) => socket.destroy());
  return server;
}

/** Calls `onArrived` when a first TLS record, or anything else, can be read from the socket, which is paused then. */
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
