/**
 * Tests `Sequence` and `Dictionary`, the building blocks of collections, against arrays and maps.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Dictionary, joinEntries } from '../../../src/core/kv/values/dictionary.ts';
import { Sequence } from '../../../src/core/kv/values/sequence.ts';
import { fc } from '../../helpers/fast-check.ts';
import { sameHashKeys } from './machine-state.ts';

/** A change to a sequence. The position `at` is a fraction of its length. */
const change = fc.record({
  type: fc.constantFrom('insert', 'append', 'prepend', 'replace', 'remove', 'fork'),
  at: fc.double({ min: 0, max: 1, noNaN: true }),
  count: fc.oneof(fc.constant(1), fc.nat(300)),
});

/** A sequence, and an array with the same items. */
class ModelPair {
  readonly sequence: Sequence<number>;
  readonly array: number[];

  constructor(sequence = new Sequence<number>(), array: number[] = []) {
    this.sequence = sequence;
    this.array = array;
  }

  static of(items: readonly number[]): ModelPair {
    return new ModelPair(new Sequence(items), [...items]);
  }

  fork(): ModelPair {
    return new ModelPair(this.sequence.fork(), [...this.array]);
  }

  insert(position: number, items: readonly number[]): void {
    for (const item of items.toReversed()) this.sequence.insert(position, item);
    this.array.splice(position, 0, ...items);
  }

  append(items: readonly number[]): void {
    for (const item of items) this.sequence.insert(this.sequence.size, item);
    this.array.push(...items);
  }

  replace(position: number, item: number): void {
    if (position === this.array.length) return;
    this.sequence.replace(position, item);
    this.array[position] = item;
  }

  remove(position: number, countMax: number): void {
    const count = Math.min(countMax, this.array.length - position);
    this.sequence.remove(position, count);
    this.array.splice(position, count);
  }

  apply(
    { type, at, count }: typeof change extends fc.Arbitrary<infer T> ? T : never,
    number: number,
  ) {
    const position = Math.floor(at * this.array.length);
    const items = Array.from({ length: count }, (_, each) => 1000 * number + each);
    if (type === 'remove') this.remove(position, count);
    else if (type === 'replace') this.replace(position, number);
    else if (type === 'append') this.append(items);
    else this.insert(type === 'prepend' ? 0 : position, items);
  }

  check(): void {
    const { sequence, array } = this;
    assert.deepEqual(sequence.slice(), array);
    assert.equal(sequence.size, array.length);
    for (let at = -1; at <= array.length; at += 7) assert.equal(sequence.at(at), array[at]);
    assert.deepEqual(sequence.slice(3, 100), array.slice(3, 100));
  }
}

test('a Sequence and each copy made by fork() behave like independent arrays', async () => {
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 60 }), fc.nat(9000), (changes, size) => {
      const copies = [ModelPair.of(Array.from({ length: size }, (_, at) => -at)), new ModelPair()];
      for (const [number, each] of changes.entries()) {
        const pair = copies[number % copies.length] as ModelPair;
        if (each.type === 'fork') copies.push(pair.fork());
        else pair.apply(each, number);
      }
      for (const pair of copies) pair.check();
    }),
    { numRuns: 500 },
  );
});

test('countBefore and find locate an item in a sorted Sequence', () => {
  const sequence = new Sequence<number>();
  for (let at = 0; at < 5000; at += 1) {
    const item = (at * 7919) % 5000;
    sequence.insert(
      sequence.countBefore((other) => other < item),
      item,
    );
  }
  assert.deepEqual(
    sequence.slice(),
    Array.from({ length: 5000 }, (_, at) => at),
  );
  assert.equal(
    sequence.find((item) => item < 777),
    777,
  );
  assert.equal(
    sequence.find(() => true),
    undefined,
  );
  assert.equal(
    sequence.countBefore(() => true),
    5000,
  );
});

test("a Dictionary's iteration order does not depend on insertion order, and scan() misses no key despite changes between calls", () => {
  const [one, other] = [new Dictionary<number>(), new Dictionary<number>()];
  for (let at = 0; at < 1000; at += 1) one.set(`${at}`, at);
  for (let at = 2000; at >= 0; at -= 1) other.set(`${at}`, at);
  for (let at = 1000; at <= 2000; at += 1) other.delete(`${at}`);
  assert.deepEqual([...one.parts()].flat(), [...other.parts()].flat());
  const seen = new Set<string>();
  let cursor = 0;
  do {
    const { entries, next } = one.scan(cursor, 10);
    for (const { key } of entries) seen.add(key);
    for (const { key } of entries.slice(5)) one.delete(key);
    one.set(`new ${cursor}`, 0);
    cursor = next;
  } while (cursor !== 0);
  for (let at = 0; at < 1000; at += 1) assert.ok(seen.has(`${at}`));
});

test('a Dictionary tells keys with equal hashes apart, also in unions and intersections', async () => {
  const keys = [...sameHashKeys(6), 'a', 'b'];
  const some = fc.shuffledSubarray(keys);
  const entriesOf = (dictionary: Dictionary<number>) => [...dictionary.parts()].flat();
  await fc.assert(
    fc.property(some, some, (added, deleted) => {
      const [one, other] = [new Dictionary<number>(), new Dictionary<number>()];
      for (const key of added) one.set(key, 1);
      for (const key of keys) other.set(key, 2);
      other.deleteAll(deleted);
      assert.deepEqual(entriesOf(Dictionary.of(entriesOf(one).reverse())), entriesOf(one));

      const union = joinEntries([entriesOf(one), entriesOf(other)], (a, b) => a + b);
      const sumOf = (key: string) =>
        (added.includes(key) ? 1 : 0) + (deleted.includes(key) ? 0 : 2);
      assert.deepEqual(
        union.map(({ key, value }) => [key, value]).sort(),
        keys
          .filter(sumOf)
          .map((key) => [key, sumOf(key)])
          .sort(),
      );
      const find = one.finder();
      for (const entry of union) {
        const expected = added.includes(entry.key) ? entry.key : undefined;
        assert.deepEqual([find(entry)?.key, one.get(entry.key)?.key], [expected, expected]);
      }
    }),
    { numRuns: 30 },
  );
});

test('a Sequence of three levels keeps its other items when a long range is removed', () => {
  const whole = ModelPair.of(Array.from({ length: 8300 }, (_, at) => at));
  for (const [from, to] of [
    [100, 8100],
    [0, 4096],
    [4000, 8200],
    [1, 8299],
  ] as const) {
    const pair = whole.fork();
    pair.remove(from, to - from);
    pair.check();
  }
  whole.check();
});

test("a Dictionary's finder finds the common keys of two dictionaries that span many leaves", () => {
  const [even, all] = [new Dictionary<number>(), new Dictionary<number>()];
  for (let at = 0; at < 600; at += 1) all.set(`${at}`, at);
  for (let at = 0; at < 600; at += 2) even.set(`${at}`, at);
  const find = even.finder();
  for (const entry of [...all.parts()].flat())
    assert.equal(find(entry)?.value, entry.value % 2 === 0 ? entry.value : undefined);
});
