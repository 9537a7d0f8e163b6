/**
 * The quicksort of Lua 5.1. Which order a script gets for equal items, and which pairs a comparison
 * function sees, follow from the algorithm, so this is the same one.
 */

import type { Interpreter } from './interpreter.js';
import { isLess, rawSet } from './operators.js';
import { isTrue, type LuaTable, type LuaValue } from './values.js';

/** Sorts the items of a table; `order` tells whether its first argument comes first. */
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

  /** Sorts the smaller part first. The larger ones wait in a list, since a comparison may sort as well. */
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

  /** Moves the items around the pivot, which is the last but one, and returns where the pivot ends. */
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
