/** The deadlines of keys in the order in which they expire. store.ts keeps the keys themselves. */

import type { ByteString } from '../../base/index.ts';

export interface Deadline {
  readonly key: ByteString;
  /** When the key expires, in ms on the replicated clock. */
  readonly atMs: number;
  /** This deadline's index in the heap array of `Deadlines`, so that removing it needs no search. */
  position: number;
}

/**
 * A binary min-heap that tracks each deadline's position, so that removal needs no search. Ties are broken by key, so
 * keys expire in the same order on every node, including one restored from a snapshot.
 */
export class Deadlines {
  readonly #heap: Deadline[] = [];

  get size(): number {
    return this.#heap.length;
  }

  get first(): Deadline | undefined {
    return this.#heap[0];
  }

  add(key: ByteString, atMs: number): Deadline {
    const deadline = { key, atMs, position: 0 };
    this.putBack(deadline);
    return deadline;
  }

  /** Inserts an existing Deadline object, such as on rollback. It must not be in the heap already. */
  putBack(deadline: Deadline): void {
    this.#place(deadline, this.#heap.length);
    this.#siftUp(deadline);
  }

  remove(deadline: Deadline): void {
    const last = this.#heap.pop() as Deadline;
    if (last === deadline) return;
    this.#place(last, deadline.position);
    this.#siftUp(last);
    this.#siftDown(last);
  }

  /** Counts the deadlines that have passed, up to `countMax`. Takes time proportional to the result. */
  countPassed(nowMs: number, countMax: number): number {
    const positions = [0];
    let count = 0;
    for (const position of positions) {
      const deadline = this.#heap[position];
      if (!deadline || deadline.atMs > nowMs) continue;
      count += 1;
      if (count === countMax) break;
      positions.push(2 * position + 1, 2 * position + 2);
    }
    return count;
  }

  #place(deadline: Deadline, position: number): void {
    this.#heap[position] = deadline;
    deadline.position = position;
  }

  #siftUp(deadline: Deadline): void {
    while (deadline.position > 0) {
      const { position } = deadline;
      const parent = this.#heap[(position - 1) >> 1] as Deadline;
      if (!isBefore(deadline, parent)) return;
      this.#place(deadline, parent.position);
      this.#place(parent, position);
    }
  }

  #siftDown(deadline: Deadline): void {
    for (let child = this.#firstChild(deadline); child; child = this.#firstChild(deadline)) {
      if (!isBefore(child, deadline)) return;
      const { position } = child;
      this.#place(child, deadline.position);
      this.#place(deadline, position);
    }
  }

  #firstChild({ position }: Deadline): Deadline | undefined {
    const left = this.#heap[2 * position + 1];
    const right = this.#heap[2 * position + 2];
    return left && right && isBefore(right, left) ? right : left;
  }
}

function isBefore(a: Deadline, b: Deadline): boolean {
  return a.atMs !== b.atMs ? a.atMs < b.atMs : a.key < b.key;
}
