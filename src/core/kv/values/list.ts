/** The Redis list type. Its commands are in commands/lists. */

import type { ByteString } from '../../base/index.js';
import { digestOf } from '../hashing/digest.js';
import { bytesOfPart, Collection } from './collection.js';
import { Sequence } from './sequence.js';

export type End = 'left' | 'right';

export class List extends Collection {
  readonly type = 'list';
  readonly encoding = 'quicklist';
  readonly #elements: Sequence<ByteString>;

  constructor(elements = new Sequence<ByteString>()) {
    super();
    this.#elements = elements;
  }

  /** Bulk-builds a list, with the same result as pushing each element on the right. */
  static of(elements: readonly ByteString[]): List {
    const list = new List(new Sequence(elements));
    for (const element of elements) list.changed(bytesOfPart(element), digestOf(element));
    return list;
  }

  get size(): number {
    return this.#elements.size;
  }

  protected copy(): this {
    return new List(this.#elements.fork()) as this;
  }

  at(position: number): ByteString | undefined {
    return this.#elements.at(position);
  }

  slice(from?: number, to?: number): ByteString[] {
    return this.#elements.slice(from, to);
  }

  parts(): Generator<readonly ByteString[], undefined> {
    return this.#elements.parts();
  }

  save(): Generator<readonly ByteString[], undefined> {
    return this.parts();
  }

  load(elements: readonly ByteString[]): boolean {
    for (const element of elements) this.push('right', element);
    return true;
  }

  insert(position: number, element: ByteString): void {
    this.#elements.insert(position, element);
    this.changed(bytesOfPart(element), digestOf(element));
  }

  push(end: End, element: ByteString): void {
    this.insert(end === 'left' ? 0 : this.size, element);
  }

  replace(position: number, element: ByteString): void {
    const before = this.at(position) ?? '';
    this.changed(element.length - before.length, digestOf(element) - digestOf(before));
    this.#elements.replace(position, element);
  }

  /** Removes up to `count` elements starting at `position`, and returns them. */
  remove(position: number, count: number): ByteString[] {
    const removed = this.slice(position, position + count);
    for (const element of removed) this.changed(-bytesOfPart(element), -digestOf(element));
    this.#elements.remove(position, removed.length);
    return removed;
  }

  /** Removes up to `countMax` elements from one end, and returns them in pop order. */
  pop(end: End, countMax: number): ByteString[] {
    const count = Math.min(countMax, this.size);
    return end === 'left' ? this.remove(0, count) : this.remove(this.size - count, count).reverse();
  }

  /** Yields the positions of `element`, searching from `end` through at most `comparedMax` elements. */
  *find(element: ByteString, end: End, comparedMax = this.size): Generator<number, undefined> {
    let compared = 0;
    for (const part of end === 'left' ? this.parts() : this.#partsFromRight()) {
      for (const other of part) {
        if (compared === comparedMax) return;
        if (other === element) yield end === 'left' ? compared : this.size - 1 - compared;
        compared += 1;
      }
    }
  }

  *#partsFromRight(): Generator<readonly ByteString[], undefined> {
    const partSize = 1024;
    for (let to = this.size; to > 0; to -= partSize)
      yield this.slice(Math.max(0, to - partSize), to).reverse();
  }
}
