/** A queue for the hot path: the first item is taken in constant time, which `Array.shift` does not do. */

/** The space of so many taken items is given back at once. */
const takenMax = 1024;

export class Fifo<T extends object> {
  #items: (T | undefined)[] = [];
  #taken = 0;
  /** The places from here on are empty. They stay for the next items, since a queue runs empty all the time. */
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
    // Nothing that was taken may be kept alive.
    this.#items[this.#taken] = undefined;
    this.#taken += 1;
    if (this.#taken === takenMax) this.#items = this.#items.slice(takenMax);
    if (this.#taken === takenMax || this.#taken === this.#end) {
      this.#end -= this.#taken;
      this.#taken = 0;
    }
    return item;
  }

  clear(): void {
    this.#items = [];
    this.#end = 0;
    this.#taken = 0;
  }
}
