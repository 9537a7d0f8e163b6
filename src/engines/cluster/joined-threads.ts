/** The threads that use a cluster through `connectCluster`. One's `reset()` deletes the keys and ends the faults of all. */

import { threadId } from 'node:worker_threads';
import { delay } from './primary/leader-connection.ts';

/** Test runners isolate their files in either processes or threads. */
export const ownThread = `${process.pid}/${threadId}`;

const checkIntervalMs = 20;

export class JoinedThreads {
  readonly #byConnection = new Map<object, string>();

  add(connection: object, thread: string): void {
    this.#byConnection.set(connection, thread);
  }

  delete(connection: object): void {
    this.#byConnection.delete(connection);
  }

  /** Resolves with false if another thread is still connected after `waitMsMax`. An earlier file may need that time to end. */
  async isAlone(thread: string, waitMsMax: number): Promise<boolean> {
    const deadlineMs = performance.now() + waitMsMax;
    while (this.#byConnection.values().some((other) => other !== thread)) {
      if (performance.now() >= deadlineMs) return false;
      await delay(checkIntervalMs);
    }
    return true;
  }
}
