/**
 * Waits for the commands that a node holds, so that a reset of the cluster does not delete the keys before those commands
 * have written them. After a fault, commands may wait in a socket, behind a read, or for a leader to be forwarded to.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection } from './connection.ts';

const pollMs = 1;
/** A socket that has yielded this much may hold more. Node reads at most that much at a time. */
const fullReadBytes = 64 * 1024;
/** How long to go on reading a full socket. A client that keeps it full cannot be told from one with a backlog. */
const fullSocketMsMax = 5000;
/** How long to wait for each queue of a connection. With its default timeout, a reset gives up before that. */
const queueMsMax = 60_000;

/** Resolves once the commands received so far are answered. It does not wait for a blocked one, such as BLPOP. */
export async function drainClients(connections: ReadonlySet<Connection>): Promise<void> {
  await acceptWaiting(connections);
  await Promise.all([...connections].map(drain));
}

/** The event loop may accept only one connection in each poll. */
async function acceptWaiting(connections: ReadonlySet<Connection>): Promise<void> {
  const deadlineMs = performance.now() + fullSocketMsMax;
  let known: ReadonlySet<Connection>;
  do {
    known = new Set(connections);
    await pollSockets();
  } while ([...connections].some((one) => !known.has(one)) && performance.now() < deadlineMs);
}

/** Resolves once the event loop has polled all sockets. On a busy machine, a timer can fire before it has. */
async function pollSockets(): Promise<void> {
  await sleep(pollMs);
  await new Promise((resolve) => setImmediate(resolve));
}

async function drain(connection: Connection): Promise<void> {
  const deadlineMs = performance.now() + fullSocketMsMax;
  let before: number;
  do {
    before = connection.receivedBytes;
    await drainQueues(connection);
    await pollSockets();
  } while (connection.receivedBytes - before >= fullReadBytes && performance.now() < deadlineMs);
  // The socket is empty now, but its last bytes have only just been read.
  await drainQueues(connection);
}

async function drainQueues(connection: Connection): Promise<void> {
  for (const isDrained of connection.backlog()) {
    const deadlineMs = performance.now() + queueMsMax;
    while (!isDrained() && !connection.isStalled && performance.now() < deadlineMs)
      await sleep(pollMs);
  }
}
