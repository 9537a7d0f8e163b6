/**
 * The quicksort of Lua 5.1, reproduced exactly because scripts can observe the order of equal items and the calls to
 * their comparator.
 */

import type { Interpreter } from './interpreter.ts';
import { isLess, rawSet } from './operators.ts';
import { isTrue, type LuaTable, type LuaValue } from './values.ts';

/** Sorts a table in place. `order` is an optional less-than function. */
export function sort(interpreter: Interpreter, table: LuaTable, order: LuaValue): void {
  new Sorter(interpreter, table, order).sort(table.length);
}

interface Range {
  readonly low: number;
  readonly high: number;
}

class Sorter {
  readonly #interpreter: Interpreter;
  readonly #table: LuaTable;
  readonly #order: LuaValue;

  constructor(interpreter: Interpreter, table: LuaTable, order: LuaValue) {
    this.#interpreter = interpreter;
    this.#table = table;
    this.#order = order;
  }

  /** Sorts the table in place. Avoids recursion to save stack space, as a comparator may start a nested sort. */
  sort(length: number): void {
    const waiting: Range[] = [{ low: 1, high: length }];
    for (let range = waiting.pop(); range; range = waiting.pop()) {
      const { low, high } = range;
      if (low >= high) continue;
      this.#swapUnordered(low, high);
      if (high - low === 1) continue;
      const middle = Math.floor((low + high) / 2);
      if (!this.#swapUnordered(low, middle)) this.#swapUnordered(middle, high);
      if (high - low === 2) continue;
      this.#swap(middle, high - 1);
      const border = this.#partition(low, high);
      const before = { low, high: border - 1 };
      const behind = { low: border + 1, high };
      if (border - low < high - border) waiting.push(behind, before);
      else waiting.push(before, behind);
    }
  }

  /** Partitions the range around the pivot at `high - 1`, and returns the pivot's final index. */
  #partition(low: number, high: number): number {
    const pivot = this.#table.get(high - 1);
    let left = low;
    let right = high - 1;
    for (;;) {
      left += 1;
      while (this.#isBefore(this.#table.get(left), pivot)) {
        if (left > high) throw this.#invalidOrder();
        left += 1;
      }
      right -= 1;
      while (this.#isBefore(pivot, this.#table.get(right))) {
        if (right < low) throw this.#invalidOrder();
        right -= 1;
      }
      if (right < left) break;
      this.#swap(left, right);
    }
    this.#swap(high - 1, left);
    return left;
  }

  #invalidOrder() {
    return this.#interpreter.errorInCall('invalid order function for sorting');
  }

  #swapUnordered(low: number, high: number): boolean {
    const isUnordered = this.#isBefore(this.#table.get(high), this.#table.get(low));
    if (isUnordered) this.#swap(low, high);
    return isUnordered;
  }

  #swap(one: number, other: number): void {
    const [first, second] = [this.#table.get(one), this.#table.get(other)];
    rawSet(this.#interpreter, this.#table, one, second, null);
    rawSet(this.#interpreter, this.#table, other, first, null);
  }

  #isBefore(left: LuaValue, right: LuaValue): boolean {
    this.#interpreter.meter.spendSteps(2);
    if (this.#order === undefined) return isLess(this.#interpreter, left, right, null);
    return isTrue(this.#interpreter.call(this.#order, [left, right])[0]);
  }
}
