/** Represents a value that changes over time as a list of intervals. */

export interface Interval<T> {
  readonly fromMs: number;
  readonly toMs: number;
  readonly value: T;
}

/** Builds intervals from values observed at points in time. */
export class IntervalBuilder<T> {
  readonly #done: Interval<T>[] = [];
  readonly #isSame: (a: T, b: T) => boolean;
  #open: { readonly fromMs: number; readonly value: T } | null = null;

  constructor(isSame: (a: T, b: T) => boolean = Object.is) {
    this.#isSame = isSame;
  }

  get latest(): T | undefined {
    return this.#open?.value;
  }

  record(t: number, value: T): void {
    if (this.#open && this.#isSame(this.#open.value, value)) return;
    this.end(t);
    this.#open = { fromMs: t, value };
  }

  end(t: number): void {
    if (this.#open && t > this.#open.fromMs) this.#done.push({ ...this.#open, toMs: t });
    this.#open = null;
  }

  finishAt(t: number): readonly Interval<T>[] {
    this.end(t);
    return this.#done;
  }
}
