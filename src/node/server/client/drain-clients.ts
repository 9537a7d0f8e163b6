/**
 * Waits for the commands that a node holds, so that a reset of the cluster does not delete the keys before those commands
 * have written them. After a fault, commands may wait in a socket, behind a read, or for a leader to be forwarded to.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection } from './connection.js';

const pollMs = 1;
/** How long to wait for a full socket to be read. A client that keeps it full cannot be told from one with a backlog. */
const fullSocketMsMax = 5000;
/** How long to wait for each queue of a connection. With its default timeout, a reset gives up before that. */
const queueMsMax = 60_000;

/** Resolves once the commands received so far are answered. It does not wait for a blocked one, such as BLPOP. */
export async function drainClients(connections: ReadonlySet<Connection>): Promise<void> {
  // Let the event loop read what is waiting in the sockets.
  await sleep(pollMs);
  await Promise.all([...connections].map(drain));
}

async function drain(connection: Connection): Promise<void> {
  const until = async (isDone: () => boolean, msMax: number) => {
    const deadlineMs = performance.now() + msMax;
    while (!isDone() && !connection.isStalled && performance.now() < deadlineMs)
      await sleep(pollMs);
  };
  await until(() => !connection.socket.isPaused(), fullSocketMsMax);
  for (const isDrained of connection.backlog()) await until(isDrained, queueMsMax);
}
