/** The Redis list type. Its commands are in commands/lists. */

import type { ByteString } from '../../base/index.ts';
import { digestOf } from '../hashing/digest.ts';
import { bytesOfPart, Collection } from './collection.ts';
import { Sequence } from './sequence.ts';

export type End = 'left' | 'right';

/** A search for the first `countMax` occurrences of `element`, counted from `end`. */
export interface Search {
  readonly element: ByteString;
  readonly end: End;
  readonly countMax: number;
}

/** A search copies this many elements at a time, so that it can stop early. */
const searchedPartSize = 256;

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

  /** Returns the positions that a search finds within `comparedMax` elements. */
  find({ element, end, countMax }: Search, comparedMax = this.size): number[] {
    const { size } = this;
    const found: number[] = [];
    const limit = Math.min(size, comparedMax);
    for (let from = 0; from < limit && found.length < countMax; from += searchedPartSize) {
      const to = Math.min(limit, from + searchedPartSize);
      const part =
        end === 'left' ? this.slice(from, to) : this.slice(size - to, size - from).reverse();
      for (let at = 0; at < part.length && found.length < countMax; at += 1)
        if (part[at] === element) found.push(end === 'left' ? from + at : size - 1 - from - at);
    }
    return found;
  }
}
