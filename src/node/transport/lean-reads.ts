/**
 * Reads from accepted sockets with less overhead than Node's streams. A stream allocates 64 KiB per read and a separate
 * buffer per chunk, which is 10 % of the time of an unpipelined command.
 */

import { type BoundSocket, Socket } from 'node:net';
import { TLSSocket } from 'node:tls';

type Handle = BoundSocket & { readonly useUserBuffer?: unknown };

/** The read buffer shared by all sockets on this thread. */
const readBuffer = Buffer.allocUnsafeSlow(64 * 1024);

/**
 * Returns a replacement for a newly accepted socket, which reads into the shared buffer. It emits the same events, but
 * while paused it reads nothing, and so does not notice a disconnect.
 *
 * Node's `onread` option cannot be set on accepted sockets, so a new socket takes over the handle, as Node's own
 * `child_process` does. A TLS socket, or one without a suitable handle, is returned unchanged.
 */
export function withLeanReads(accepted: Socket): Socket {
  const owner = accepted as Socket & { _handle?: Handle | null };
  const handle = owner._handle;
  if (accepted instanceof TLSSocket || !handle?.useUserBuffer) return accepted;
  const callback = (length: number) => {
    const chunk = Buffer.allocUnsafe(length);
    readBuffer.copy(chunk, 0, 0, length);
    socket.emit('data', chunk);
    return true;
  };
  const { allowHalfOpen } = accepted;
  const socket = new Socket({ handle, allowHalfOpen, onread: { buffer: readBuffer, callback } });
  owner._handle = null;
  // Destroy the original socket too, because the server still counts it as an open connection.
  socket.once('close', () => accepted.destroy());
  return socket;
}
