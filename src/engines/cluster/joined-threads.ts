/** Records which threads use a cluster through `connectCluster`, because one's `reset()` deletes the keys of all. */

import { threadId } from 'node:worker_threads';

/** Test runners isolate their files in either processes or threads. */
export const ownThread = `${process.pid}/${threadId}`;

export class JoinedThreads {
  readonly #byConnection = new Map<object, string>();

  add(connection: object, thread: string): void {
    this.#byConnection.set(connection, thread);
  }

  delete(connection: object): void {
    this.#byConnection.delete(connection);
  }

  countBeside(thread: string): number {
    return new Set([...this.#byConnection.values(), thread]).size - 1;
  }
}
