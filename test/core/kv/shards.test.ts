/** Tests how keys are distributed over the store's shards, each of which is one map. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { placeHash, shardCount, shardOf } from '../../../src/core/kv/hashing/shards.ts';

const keysPerShard = 50;
const keyCount = keysPerShard * shardCount;

/** Returns the largest number of keys that one map holds. */
function largestShard(keyOf: (at: number) => string): number {
  const counts = new Array<number>(shardCount).fill(0);
  for (let at = 0; at < keyCount; at += 1) {
    const shard = shardOf(placeHash(keyOf(at)));
    counts[shard] = (counts[shard] ?? 0) + 1;
  }
  return Math.max(...counts);
}

test('the key-value store spreads keys evenly over its internal hash maps, for various key patterns', () => {
  const kinds: ((at: number) => string)[] = [
    (at) => `${at}`,
    (at) => `bench:${at}`,
    (at) => `key:${`${at}`.padStart(12, '0')}`,
    (at) => `${at}:name`,
    (at) => `user:${`${at}`.padStart(10, '0')}:profile:last-seen`,
    (at) => `${'tenant/'.repeat(10)}${at}`,
    (at) => String.fromCharCode(at & 255, at >> 8),
  ];
  for (const keyOf of kinds) {
    const largest = largestShard(keyOf);
    assert.ok(largest < 3 * keysPerShard, `${largest} keys like ${keyOf(17)} are in one map`);
  }
});

/** Returns the capacity of the map that V8 allocates for this many keys. */
function capacityOf(keys: number): number {
  return keys === 0 ? 0 : 2 ** Math.ceil(Math.log2(keys));
}

test("the key-value store's internal hash maps do not all resize at the same time as keys are added", () => {
  const stepKeys = 10_000;
  const counts = new Array<number>(shardCount).fill(0);
  let capacities = counts;
  for (let at = 0; at < 60 * stepKeys; at += 1) {
    const shard = shardOf(placeHash(`user:${at}`));
    counts[shard] = (counts[shard] ?? 0) + 1;
    if (at % stepKeys !== 0) continue;
    const before = capacities;
    capacities = counts.map(capacityOf);
    const grown = counts.filter((_, number) => (before[number] ?? 0) < (capacities[number] ?? 0));
    const copied = grown.reduce((sum, keys) => sum + keys, 0);
    assert.ok(copied <= 4 * stepKeys, `${copied} of ${at} keys are copied at once`);
  }
});
