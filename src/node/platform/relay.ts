/** Passes bytes between two sockets. */

import type { Socket } from 'node:net';
import type { RelayQueue } from './relay-queue.ts';

/**
 * Copies each socket's bytes to the other, with backpressure, until one closes. Bytes are discarded while
 * `passes` returns false. All clients of one server share a `queue`.
 */
export function relay(
  client: Socket,
  server: Socket,
  passes: () => boolean,
  queue: RelayQueue,
): void {
  let isAnswered = true;
  const end = () => {
    if (server.writable && !isAnswered) queue.holdUntilClosed(server);
    server.end();
  };
  const send = (chunk: Buffer) => {
    isAnswered = false;
    if (!server.writable || !passes() || server.write(chunk)) client.resume();
    if (client.readableEnded) end();
  };
  client.on('data', (chunk: Buffer) => {
    client.pause();
    queue.add(() => send(chunk));
  });
  server.on('data', (chunk: Buffer) => {
    isAnswered = true;
    if (client.writable && passes() && !client.write(chunk)) server.pause();
  });
  client.on('drain', () => server.resume());
  server.on('drain', () => client.resume());
  for (const socket of [client, server]) socket.on('error', () => {});
  client.on('end', () => queue.add(end));
  server.on('end', () => client.end());
  // Flush before closing: as with real TCP, bytes that a process wrote before it was killed still arrive.
  const close = (socket: Socket) => socket.resume().end(() => socket.destroy());
  client.on('close', () => queue.add(() => close(server)));
  server.on('close', () => close(client));
}
