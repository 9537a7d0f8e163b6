/** Writes of clients that wait for their entry to be committed. For reads see pending-reads.ts. */

import { assert } from '../base/index.ts';
import type { Entry, LogIndex, Term } from '../raft/index.ts';
import type { Request } from './request.ts';

/** A write that is in the log. If it spans several entries, `index` is that of the last. */
export interface AppendedWrite {
  readonly request: Request;
  readonly index: LogIndex;
}

/** Finished writes are trimmed from the queue in batches of this size, because trimming copies the whole queue. */
const finishedMax = 4096;

/**
 * The proposed writes whose clients are waiting, oldest first. All are from one term, because a leader answers them all
 * when it steps down.
 *
 * Stored as parallel arrays rather than one object per write, because the garbage collector would have to copy
 * thousands of objects that each survive for one fsync.
 */
export class PendingWrites {
  #term: Term | null = null;
  /** The request of each write. A finished one is set to null, so that its arguments can be garbage-collected. */
  #requests: (Request | null)[] = [];
  #indexes: LogIndex[] = [];
  #deadlinesMs: number[] = [];
  /** The number of finished writes at the front of the arrays. */
  #finished = 0;

  get size(): number {
    return this.#requests.length - this.#finished;
  }

  /** The time of the next timeout, in ms of the node's clock. Infinity when no write waits. */
  get nextDeadlineMs(): number {
    return this.size === 0
      ? Number.POSITIVE_INFINITY
      : (this.#deadlinesMs[this.#finished] as number);
  }

  /** True if the oldest write is committed, and only waits to be applied. */
  hasCommitted(commitIndex: LogIndex): boolean {
    return this.size > 0 && (this.#indexes[this.#finished] as LogIndex) <= commitIndex;
  }

  /** Adds a pending write. Writes must be added in increasing `index` order. */
  add(request: Request, index: LogIndex, term: Term, deadlineMs: number): void {
    assert(this.size === 0 || this.#term === term, 'writes of two terms wait', index);
    this.#term = term;
    this.#requests.push(request);
    this.#indexes.push(index);
    this.#deadlinesMs.push(deadlineMs);
  }

  /**
   * Returns the client request that waits for this committed entry. Null if there is none, or if the request at that
   * index was proposed in another term.
   */
  find({ index, term }: Entry): Request | null {
    if (this.size === 0 || this.#indexes[this.#finished] !== index) return null;
    return this.#term === term ? (this.#requests[this.#finished] as Request) : null;
  }

  /** Removes and returns the request that waits for this committed entry, or null if there is none. */
  take(entry: Entry): Request | null {
    return this.find(entry) && this.#takeFirst();
  }

  takeAll(): AppendedWrite[] {
    return this.takeExpired(Number.POSITIVE_INFINITY);
  }

  takeExpired(nowMs: number): AppendedWrite[] {
    const expired: AppendedWrite[] = [];
    while (this.size > 0 && this.nextDeadlineMs <= nowMs) {
      const index = this.#indexes[this.#finished] as LogIndex;
      expired.push({ request: this.#takeFirst(), index });
    }
    return expired;
  }

  /** Calls `visit` with each write whose entry is at `from` or later, the newest first. */
  visit(from: LogIndex, visit: (request: Request, index: LogIndex) => void): void {
    for (let at = this.#indexes.length - 1; at >= this.#finished; at -= 1) {
      const index = this.#indexes[at] as LogIndex;
      if (index < from) return;
      visit(this.#requests[at] as Request, index);
    }
  }

  #takeFirst(): Request {
    const request = this.#requests[this.#finished] as Request;
    this.#requests[this.#finished] = null;
    this.#finished += 1;
    if (this.#finished === finishedMax) this.#cut();
    return request;
  }

  #cut(): void {
    this.#requests = this.#requests.slice(this.#finished);
    this.#indexes = this.#indexes.slice(this.#finished);
    this.#deadlinesMs = this.#deadlinesMs.slice(this.#finished);
    this.#finished = 0;
  }
}
