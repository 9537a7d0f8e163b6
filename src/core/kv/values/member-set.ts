/** The Redis set type. Its commands are in commands/sets. */

import type { ByteString } from '../../base/index.ts';
import { digestOf } from '../hashing/digest.ts';
import { parseInt64 } from '../numbers/integers.ts';
import { bytesOfPart, Collection } from './collection.ts';
import { Dictionary, type DictionaryEntry } from './dictionary.ts';
import { joinParts, Sequence } from './sequence.ts';

/** The maximum size of an intset, whose members are returned in numerical order, as in Redis. */
const orderedIntegersMax = 512;

export class MemberSet extends Collection {
  readonly type = 'set';
  readonly #members: Dictionary<null>;
  #areIntegers: boolean;

  /** `areIntegers` selects the intset encoding. Once a set has become a hashtable, it never converts back. */
  constructor(areIntegers = true, members = new Dictionary<null>()) {
    super();
    this.#areIntegers = areIntegers;
    this.#members = members;
  }

  /** Bulk-builds a set. `entries` must be sorted by the members' hashes, as `entries()` yields them. */
  static of(entries: readonly DictionaryEntry<null>[]): MemberSet {
    const set = new MemberSet(fitIntset(entries), new Dictionary(new Sequence(entries)));
    for (const { key } of entries) set.changed(bytesOfPart(key), digestOf(key));
    return set;
  }

  /** Lists the members in the order that the set `of(entries)` would, without building it. */
  static listed(entries: readonly DictionaryEntry<null>[]): ByteString[] {
    const members = entries.map(({ key }) => key);
    return fitIntset(entries) ? inNumericalOrder(members) : members;
  }

  get encoding(): string {
    return this.#areIntegers ? 'intset' : 'hashtable';
  }

  get size(): number {
    return this.#members.size;
  }

  protected copy(): this {
    return new MemberSet(this.#areIntegers, this.#members.fork()) as this;
  }

  has(member: ByteString): boolean {
    return this.#members.get(member) !== undefined;
  }

  /** Returns whether the member is new. */
  add(member: ByteString): boolean {
    if (this.has(member)) return false;
    this.#members.set(member, null);
    this.changed(bytesOfPart(member), digestOf(member));
    this.#areIntegers &&= this.size <= orderedIntegersMax && parseInt64(member) !== null;
    return true;
  }

  /** Returns whether the member was there. */
  delete(member: ByteString): boolean {
    if (!this.has(member)) return false;
    this.#members.delete(member);
    this.changed(-bytesOfPart(member), -digestOf(member));
    return true;
  }

  /** Deletes the given members, which must all be in the set. */
  deleteAll(members: readonly ByteString[]): void {
    this.#members.deleteAll(members);
    for (const member of members) this.changed(-bytesOfPart(member), -digestOf(member));
  }

  override expand(): void {
    this.#areIntegers = false;
  }

  save(): Generator<readonly ByteString[], undefined> {
    return this.parts();
  }

  load(members: readonly ByteString[]): boolean {
    return members.every((member) => this.add(member));
  }

  /** Yields the members in batches, so that a caller can stop early. */
  *parts(): Generator<readonly ByteString[], undefined> {
    if (this.#areIntegers) yield this.#inNumericalOrder();
    else for (const part of this.#members.parts()) yield part.map(({ key }) => key);
  }

  /** Yields the members in batches, sorted by their hashes, so that all sets list common members in the same order. */
  entries(): Generator<readonly DictionaryEntry<null>[], undefined> {
    return this.#members.parts();
  }

  /** Returns a fast lookup function for this set. It must be called with members in the order of their hashes. */
  finder() {
    return this.#members.finder();
  }

  pick(positions: readonly number[]): ByteString[] {
    return positions.map((position) => this.#members.at(position)?.key ?? '');
  }

  /** Returns one SSCAN batch and the next cursor (see Dictionary). An intset is returned in a single batch. */
  scan(cursor: number, countMin: number) {
    if (this.#areIntegers) return { members: this.#inNumericalOrder(), next: 0 };
    const { entries, next } = this.#members.scan(cursor, countMin);
    return { members: entries.map(({ key }) => key), next };
  }

  #inNumericalOrder(): ByteString[] {
    return inNumericalOrder(joinParts(this.#members.parts()).map(({ key }) => key));
  }
}

function fitIntset(entries: readonly DictionaryEntry<null>[]): boolean {
  return (
    entries.length <= orderedIntegersMax && entries.every(({ key }) => parseInt64(key) !== null)
  );
}

function inNumericalOrder(integers: readonly ByteString[]): ByteString[] {
  return Array.from(new BigInt64Array(integers.map(BigInt)).sort(), String);
}
