/** Decides which client has to go when all of them together take too much memory. */

import { smallBytesMax } from './client-memory.js';
import type { Connection } from './connection.js';

/** Closes the client with the most unsent reply bytes, as Redis does beyond `maxmemory-clients`. */
export function closeSlowest(connections: Iterable<Connection>): void {
  let slowest: Connection | null = null;
  let owedBytes = smallBytesMax;
  for (const connection of connections) {
    if (connection.socket.destroyed || connection.owedBytes <= owedBytes) continue;
    slowest = connection;
    ({ owedBytes } = connection);
  }
  slowest?.closeNow();
}
