/** A FIFO queue for hot paths. Unlike `Array.shift`, it dequeues in constant time. */

/** The array is compacted once this many items have been dequeued from its front. */
const takenMax = 1024;

export class Fifo<T extends object> {
  #items: (T | undefined)[] = [];
  #taken = 0;
  /** Index of the first unused slot. Unused slots are kept for reuse, because queues drain and refill constantly. */
  #end = 0;

  get length(): number {
    return this.#end - this.#taken;
  }

  /** The item that `take` returns next. Undefined when the queue is empty. */
  get first(): T | undefined {
    return this.#taken < this.#end ? this.#items[this.#taken] : undefined;
  }

  add(item: T): void {
    this.#items[this.#end] = item;
    this.#end += 1;
  }

  /** Removes and returns the first item. Undefined when the queue is empty. */
  take(): T | undefined {
    const item = this.first;
    if (item === undefined) return undefined;
    // Clear the slot so that the item can be garbage-collected.
    this.#items[this.#taken] = undefined;
    this.#taken += 1;
    if (this.#taken === takenMax) this.#items = this.#items.slice(takenMax);
    if (this.#taken === takenMax || this.#taken === this.#end) {
      this.#end -= this.#taken;
      this.#taken = 0;
    }
    return item;
  }

  /** Returns a function that says whether all the items that are queued now have left the queue. */
  mark(): () => boolean {
    const last = this.#items[this.#end - 1];
    return () => last === undefined || !this.#items.includes(last);
  }

  clear(): void {
    this.#items = [];
    this.#end = 0;
    this.#taken = 0;
  }
}
