/** Passes bytes between two sockets. */

import type { Socket } from 'node:net';

/**
 * Copies each socket's bytes to the other, with backpressure, until one closes. Bytes are discarded while
 * `passes` returns false.
 */
export function relay(one: Socket, other: Socket, passes: () => boolean): void {
  for (const [from, to] of [
    [one, other],
    [other, one],
  ] as const) {
    from.on('data', (chunk: Buffer) => {
      if (to.writable && passes() && !to.write(chunk)) from.pause();
    });
    to.on('drain', () => from.resume());
    from.on('error', () => {});
    from.on('end', () => to.end());
    // Flush before closing: as with real TCP, bytes that a process wrote before it was killed still arrive.
    from.on('close', () => to.resume().end(() => to.destroy()));
  }
}
