/** The events of a simulated cluster, in the order of simulated time. */

import type { ChunkRequest, Message } from '../../core/raft/index.ts';

/** An event. All kinds share one shape to keep the queue fast; unused fields are null. */
export interface Scheduled<Node, Kind extends string> {
  readonly atMs: number;
  /** The order of events at the same time. */
  readonly sequence: number;
  readonly kind: Kind;
  readonly node: Node | null;
  /**
   * A number whose meaning depends on `kind`. It identifies a message, a disk write, a client or a peer. Or it is how
   * often `node` had died at scheduling, so that the event can be dropped if the node has died since.
   */
  readonly detail: number;
  readonly message: Message | null;
  readonly chunkRequest: ChunkRequest | null;
}

/** A binary heap. The earliest event comes first; of equal ones, the one that was added first. */
export class EventQueue<Node, Kind extends string> {
  readonly #heap: Scheduled<Node, Kind>[] = [];
  #sequence = 0;

  get size(): number {
    return this.#heap.length;
  }

  /** When the next event is due. Infinity without one. */
  get nextAtMs(): number {
    return this.#heap[0]?.atMs ?? Number.POSITIVE_INFINITY;
  }

  /** The sequence number of the event that was added last. */
  get sequence(): number {
    return this.#sequence;
  }

  add(
    atMs: number,
    kind: Kind,
    node: Node | null,
    detail = 0,
    message: Message | null = null,
    chunkRequest: ChunkRequest | null = null,
  ): void {
    this.#sequence += 1;
    this.#siftUp({ atMs, sequence: this.#sequence, kind, node, detail, message, chunkRequest });
  }

  take(): Scheduled<Node, Kind> | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (last !== undefined && heap.length > 0) this.#siftDown(last);
    return first;
  }

  /** Moves the chosen events to `atMs`, unless they are due earlier. */
  bringForward(atMs: number, isChosen: (event: Scheduled<Node, Kind>) => boolean): void {
    for (const event of this.#heap.splice(0))
      this.#siftUp(event.atMs > atMs && isChosen(event) ? { ...event, atMs } : event);
  }

  #siftUp(event: Scheduled<Node, Kind>): void {
    const heap = this.#heap;
    let at = heap.length;
    heap.push(event);
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = heap[parent] as Scheduled<Node, Kind>;
      if (!isBefore(event, above)) break;
      heap[at] = above;
      at = parent;
    }
    heap[at] = event;
  }

  #siftDown(event: Scheduled<Node, Kind>): void {
    const heap = this.#heap;
    const half = heap.length >> 1;
    let at = 0;
    while (at < half) {
      let child = 2 * at + 1;
      const right = heap[child + 1];
      if (right !== undefined && isBefore(right, heap[child] as Scheduled<Node, Kind>)) child += 1;
      const below = heap[child] as Scheduled<Node, Kind>;
      if (!isBefore(below, event)) break;
      heap[at] = below;
      at = child;
    }
    heap[at] = event;
  }
}

function isBefore(a: Scheduled<unknown, string>, b: Scheduled<unknown, string>): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.sequence < b.sequence);
}
