/**
 * The linked list used by Lowe's linearizability search (search.ts): completed operations that are not linearized yet,
 * sorted by start time.
 */

import type { Operation } from './operation.ts';

/** A linked-list node for a completed operation that the search has yet to linearize. */
export class PendingOperation {
  readonly operation: Operation;
  /** The operation's zero-based position in start-time order. */
  readonly rank: number;
  before: PendingOperation | null = null;
  after: PendingOperation | null = null;

  constructor(operation: Operation, rank: number) {
    this.operation = operation;
    this.rank = rank;
  }
}

/** A linked list of the operations not yet linearized. Removals (`lift`) must be undone in reverse order. */
export class PendingList {
  readonly #startsNs: readonly number[];
  #first: PendingOperation | null = null;

  constructor(operations: readonly Operation[]) {
    const sorted = [...operations].sort((a, b) => a.startNs - b.startNs);
    this.#startsNs = sorted.map(({ startNs }) => startNs);
    let last: PendingOperation | null = null;
    for (const [rank, operation] of sorted.entries()) {
      const pending: PendingOperation = new PendingOperation(operation, rank);
      pending.before = last;
      if (last) last.after = pending;
      else this.#first = pending;
      last = pending;
    }
  }

  get first(): PendingOperation | null {
    return this.#first;
  }

  /** Returns when the `rank`-th earliest operation started, counting from 0, or -Infinity if there is none. */
  startNsOf(rank: number): number {
    return this.#startsNs[rank] ?? Number.NEGATIVE_INFINITY;
  }

  lift({ before, after }: PendingOperation): void {
    if (before) before.after = after;
    else this.#first = after;
    if (after) after.before = before;
  }

  unlift(pending: PendingOperation): void {
    const { before, after } = pending;
    if (before) before.after = pending;
    else this.#first = pending;
    if (after) after.before = pending;
  }
}
