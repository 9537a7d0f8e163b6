/** Compares bulk construction and bulk removal with doing the same one element at a time. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type CommandSpec, findCommand } from '../../../src/core/kv/index.ts';
import type { Collection } from '../../../src/core/kv/values/collection.ts';
import { Dictionary } from '../../../src/core/kv/values/dictionary.ts';
import { List } from '../../../src/core/kv/values/list.ts';
import { MemberSet } from '../../../src/core/kv/values/member-set.ts';
import { joinParts } from '../../../src/core/kv/values/sequence.ts';
import { SortedSet } from '../../../src/core/kv/values/sorted-set.ts';
import { sortByNumber } from '../../../src/core/kv/values/sorting.ts';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { contentOf } from './content.ts';

/**
 * Collection sizes around the thresholds at which a collection changes its encoding, and sizes large enough that bulk
 * construction switches to another sort algorithm.
 */
const size = fc.oneof(fc.nat(20), fc.integer({ min: 120, max: 140 }), fc.constantFrom(600, 6000));
const score = fc.oneof(
  fc.constantFrom(0, -0, 1, -1, 0.5, 5e-324, -5e-324, Infinity, -Infinity),
  fc.integer({ min: -9, max: 9 }),
  fc.double({ noNaN: true }),
);

/**
 * Returns a pseudo-random member. Some repeat, many are integers, and a few are too long for a
 * compact encoding.
 */
function memberOf(seed: number, range: number): string {
  const number = (Math.imul(seed, 0x9e3779b1) >>> 0) % range;
  if (seed % 997 === 996) return `${number}`.padStart(70, 'x');
  return seed % 3 === 0 && range % 2 === 0 ? `m${number}` : `${number}`;
}

const members = fc
  .tuple(size, fc.nat(1e6), fc.constantFrom(7, 500, 1e9, 1e9 + 1))
  .map(([length, start, range]) => Array.from({ length }, (_, at) => memberOf(start + at, range)));

const scored = fc
  .tuple(members, fc.array(score, { minLength: 1, maxLength: 300 }))
  .map(([all, scores]) =>
    [...new Set(all)].map((member, at) => [member, scores[at % scores.length] ?? 0] as const),
  );

type Pair = readonly [member: string, score: number];

function assertSame(one: Collection, other: Collection): void {
  assert.deepEqual(contentOf(one), contentOf(other));
  assert.equal(one.size, other.size);
}

/** Builds a sorted set one member at a time, starting in the encoding that its final size needs. */
function builtOneByOne(pairs: readonly Pair[]): SortedSet {
  const set = new SortedSet();
  if (pairs.length > 128 || pairs.some(([member]) => member.length > 64)) set.expand();
  for (const [member, value] of pairs) set.set(member, value);
  return set;
}

function memberSetOf(members: readonly string[]): MemberSet {
  const set = new MemberSet();
  for (const member of members) set.add(member);
  return set;
}

function builtInBulk(pairs: readonly Pair[]): SortedSet {
  return SortedSet.of(builtOneByOne(pairs).slice());
}

/** Runs a command such as SUNIONSTORE on the given collections, and returns the stored result. */
function stored<C extends Collection>(name: string, sources: readonly C[], type: new () => C): C {
  const machine = newMachine();
  for (const [at, source] of sources.entries()) machine.store.put(`${at}`, source.fork());
  const keys = sources.map((_, at) => `${at}`);
  const args = name.startsWith('z') ? ['out', `${keys.length}`, ...keys] : ['out', ...keys];
  machine.run({ spec: findCommand(name) as CommandSpec, args });
  return machine.store.read('out', type)?.fork() ?? new type();
}

/** Adds up the scores of members, one set after the other. */
function sumsOf(sets: readonly SortedSet[]): Pair[] {
  const sums = new Map<string, number>();
  for (const { key, value } of sets.flatMap((set) => set.slice())) {
    const before = sums.get(key);
    const sum = before === undefined ? value : before + value;
    sums.set(key, Number.isNaN(sum) ? 0 : sum);
  }
  return [...sums];
}

test('sortByNumber sorts items by their number, and breaks ties by key', async () => {
  const numbers = fc.array(score, { minLength: 1, maxLength: 200 });
  await fc.assert(
    fc.property(numbers, fc.constantFrom(10, 5000), (some, length) => {
      const items = Array.from({ length }, (_, at) => ({
        key: memberOf(at, 1e9),
        value: some[(at * at) % some.length] ?? 0,
      }));
      const compare = (a: (typeof items)[0], b: (typeof items)[0]) =>
        a.value === b.value ? (a.key < b.key ? -1 : 1) : a.value < b.value ? -1 : 1;
      assert.deepEqual(
        sortByNumber(items, ({ value }) => value),
        items.toSorted(compare),
      );
    }),
  );
});

test('Dictionary.of(entries) gives the same key order as inserting the entries one by one, even with hash collisions', () => {
  const grown = new Dictionary<number>();
  for (let at = 0; at < 100_000; at += 1) grown.set(`${at}`, at);
  const entries = joinParts(grown.parts());
  const hasTies = entries.some(({ hash }, at) => hash === entries[at + 1]?.hash);
  assert.ok(hasTies, 'no two keys have the same hash');
  const byValue = entries.toSorted((a, b) => a.value - b.value);
  assert.deepEqual(joinParts(Dictionary.of(byValue).parts()), entries);
  const find = grown.finder();
  for (const entry of entries) assert.equal(find(entry), entry);
});

test('SUNIONSTORE, SINTERSTORE and SDIFFSTORE store the same set as adding the members one by one', async () => {
  await fc.assert(
    fc.property(fc.array(members, { minLength: 1, maxLength: 5 }), (lists) => {
      const sets = lists.map(memberSetOf);
      const [first = []] = lists;
      const expected = {
        sunionstore: lists.flat(),
        sinterstore: first.filter((member) => sets.every((set) => set.has(member))),
        sdiffstore: first.filter((member) => !sets.slice(1).some((set) => set.has(member))),
      };
      for (const [name, left] of Object.entries(expected))
        assertSame(stored(name, sets, MemberSet), memberSetOf(left));
    }),
    { numRuns: 50 },
  );
});

test('ZUNIONSTORE and ZINTERSTORE sum scores from the smallest set to the largest', async () => {
  await fc.assert(
    fc.property(fc.array(scored, { minLength: 1, maxLength: 5 }), (lists) => {
      const sets = lists.map(builtOneByOne);
      const sums = sumsOf(sets.toSorted((a, b) => a.size - b.size));
      const isInAll = ([member]: Pair) => sets.every((set) => set.scoreOf(member) !== undefined);
      assertSame(stored('zunionstore', sets, SortedSet), builtOneByOne(sums));
      assertSame(stored('zinterstore', sets, SortedSet), builtOneByOne(sums.filter(isInAll)));
    }),
    { numRuns: 50 },
  );
});

test('ZUNIONSTORE sums the scores of equally large sets in argument order, which affects rounding', () => {
  const sets = [1e17, -1e17, 1].map((value) => builtOneByOne([['a', value]]));
  assert.equal(stored('zunionstore', sets, SortedSet).scoreOf('a'), 1);
});

test('a sorted set is the same whether its members are added all at once or one by one', async () => {
  await fc.assert(
    fc.property(scored, (pairs) => {
      const [grown, made] = [builtOneByOne(pairs), builtInBulk(pairs)];
      assertSame(made, grown);
      assert.deepEqual(made.scan(0, 1e9), grown.scan(0, 1e9));
    }),
  );
});

test('List.of(elements) builds the same list as pushing the elements one by one', async () => {
  await fc.assert(
    fc.property(members, (all) => {
      const list = new List();
      for (const member of all) list.push('right', member);
      assertSame(List.of(all), list);
    }),
  );
});

test('removing a range from a sorted set gives the same result as deleting those members one by one', async () => {
  const share = fc.double({ min: 0, max: 1, noNaN: true });
  await fc.assert(
    fc.property(scored, share, share, (pairs, from, length) => {
      const original = builtInBulk(pairs);
      const rank = Math.floor(from * pairs.length);
      const removed = original.slice(rank, rank + Math.floor(length * pairs.length));
      const [atOnce, oneByOne] = [original.fork(), original.fork()];
      assert.deepEqual(atOnce.remove(rank, removed.length), removed);
      for (const { key } of removed) oneByOne.delete(key);
      assertSame(atOnce, oneByOne);
      assert.deepEqual(atOnce.scan(0, 1e9), oneByOne.scan(0, 1e9));
      assertSame(original, builtOneByOne(pairs));
    }),
  );
});
