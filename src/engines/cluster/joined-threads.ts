/**
 * Finds test files that use a cluster through `connectCluster` at the same time, because one's `reset()` deletes the keys
 * and ends the faults of all. A connection alone proves nothing: it may be a global set-up's, or one that an earlier file
 * never closed. So the thread that reset the cluster last has the turn, and only what threads do counts as an overlap.
 */

import { threadId } from 'node:worker_threads';

/** Test runners isolate their files in either processes or threads. */
export const ownThread = `${process.pid}/${threadId}`;

export class JoinedThreads {
  readonly #byConnection = new Map<object, string>();
  #holder: string | null = null;
  /** The connected threads that lost the turn because they were silent. A file that had ended would not come back. */
  readonly #displaced = new Set<string>();
  /** The thread that waits for the holder to leave. */
  #waiter: { readonly thread: string; readonly wait: PromiseWithResolvers<boolean> } | null = null;

  add(connection: object, thread: string): void {
    this.#byConnection.set(connection, thread);
  }

  delete(connection: object): void {
    const thread = this.#byConnection.get(connection);
    this.#byConnection.delete(connection);
    if (thread === undefined || this.#isJoined(thread)) return;
    this.#displaced.delete(thread);
    if (thread === this.#waiter?.thread) this.#endWait(false);
    if (thread !== this.#holder) return;
    this.#holder = null;
    this.#endWait(true);
  }

  /** Notes that a thread has injected a fault or begun a reset, so its test is still running. */
  acted(thread: string): void {
    if (thread === this.#holder) this.#endWait(false);
  }

  /**
   * Gives `thread` the turn, after waiting up to `waitMsMax` for the thread that has it to leave. Resolves with false if
   * the two are both running tests.
   */
  async takeTurn(thread: string, waitMsMax: number): Promise<boolean> {
    this.acted(thread);
    this.#holder ??= thread;
    if (this.#holder === thread) return true;
    if (this.#waiter) return this.#waiter.thread === thread && this.#waiter.wait.promise;
    const wait = Promise.withResolvers<boolean>();
    this.#waiter = { thread, wait };
    const timer = setTimeout(() => this.#endWait(!this.#displaced.has(thread)), waitMsMax).unref();
    return wait.promise.finally(() => clearTimeout(timer));
  }

  #endWait(getsTurn: boolean): void {
    const waiter = this.#waiter;
    if (!waiter) return;
    this.#waiter = null;
    if (getsTurn) {
      if (this.#holder !== null) this.#displaced.add(this.#holder);
      this.#displaced.delete(waiter.thread);
      this.#holder = waiter.thread;
    }
    waiter.wait.resolve(getsTurn);
  }

  #isJoined(thread: string): boolean {
    return this.#byConnection.values().some((other) => other === thread);
  }
}
