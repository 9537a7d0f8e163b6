/**
 * Hands over what arrives on an accepted socket with less work than its stream does. The stream allocates 64 KiB
 * for each read, and a buffer of its own for each chunk: a tenth of the time of a command that comes alone.
 */

import { Socket, type SocketConstructorOpts } from 'node:net';
import { TLSSocket } from 'node:tls';

/** All sockets of a thread read into it, one at a time. */
const readBuffer = Buffer.allocUnsafeSlow(64 * 1024);

/**
 * Returns the socket that takes the place of one that was just accepted. It emits the same events, but while it
 * is paused it reads nothing, and so notices no end.
 *
 * Node has the option `onread` only for a socket that the program makes. So a new one takes over the handle, in
 * the way of Node's own `child_process`. A socket with TLS, or without such a handle, stays as it is.
 */
export function withLeanReads(accepted: Socket): Socket {
  const owner = accepted as Socket & { _handle?: { useUserBuffer?: unknown } | null };
  const handle = owner._handle;
  if (accepted instanceof TLSSocket || !handle?.useUserBuffer) return accepted;
  const callback = (length: number) => {
    const chunk = Buffer.allocUnsafe(length);
    readBuffer.copy(chunk, 0, 0, length);
    socket.emit('data', chunk);
  };
  const { allowHalfOpen } = accepted;
  const options = { handle, allowHalfOpen, onread: { buffer: readBuffer, callback } };
  const socket = new Socket(options as SocketConstructorOpts);
  owner._handle = null;
  // The server counts the accepted one among its connections.
  socket.once('close', () => accepted.destroy());
  return socket;
}
