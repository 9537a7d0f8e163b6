/** Compares a KeyTable with a Map, with good hashes and with those that a hostile client could choose. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import { placeHash } from '../../../src/core/kv/hashing/shards.ts';
import { KeyTable } from '../../../src/core/kv/store/key-table.ts';

const hashes: Readonly<Record<string, (key: string) => number>> = {
  'well-distributed hashes': placeHash,
  'only eight distinct hashes': (key) => placeHash(key) & 7,
  'one hash for all keys': () => -1,
};

for (const [name, hashOf] of Object.entries(hashes)) {
  test(`a KeyTable with ${name} behaves like a Map while it grows and shrinks`, () => {
    const prng = new Prng(1);
    const table = new KeyTable<number>();
    const map = new Map<string, number>();
    for (const setChance of [0.9, 0.5, 0.02, 0.7, 0]) {
      for (let step = 0; step < 4000; step += 1) {
        const key = `key${prng.below(600)}`;
        assert.equal(table.get(key, hashOf(key)), map.get(key));
        const isSet = prng.chance(setChance);
        for (const each of [table, map]) {
          if (isSet) each.set(key, step, hashOf(key));
          else each.delete(key, hashOf(key));
        }
        assert.equal(table.size, map.size);
      }
      assert.deepEqual([...table].sort(), [...map].sort());
    }
  });
}

test('iterating a KeyTable while it grows yields each original key exactly once', () => {
  const table = new KeyTable<number>();
  const keys = Array.from({ length: 100 }, (_, at) => `key${at}`);
  for (const key of keys) table.set(key, 0, placeHash(key));
  const seen: string[] = [];
  for (const [key] of table) {
    seen.push(key);
    for (const other of [`${key}a`, `${key}b`]) table.set(other, 0, placeHash(other));
  }
  assert.deepEqual(seen.sort(), keys.sort());
});
