/**
 * Tests the short keys that a large store packs into byte buffers: their snapshots and memory use.
 * For their hash table see packed-table.test.ts.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { valueBytesMax } from '../../../src/core/base/index.ts';
import { encodeBytes } from '../../../src/core/kv/encoding/entry-fields.ts';
import { shardCount } from '../../../src/core/kv/hashing/shards.ts';
import type { StateMachine } from '../../../src/core/kv/index.ts';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { usedHeapBytes } from './heap.ts';
import { apply, restore, slicesOf, stateOf, step } from './machine-state.ts';
import { run } from './transcript.ts';

const steps = fc.array(step, { maxLength: 30 });

/** Returns a machine whose store is sharded over many maps, after applying the given writes. */
function largeMachine(writes: readonly Parameters<typeof apply>[1][]): StateMachine {
  const machine = newMachine({ keysInOneMapMax: 0 });
  machine.store.set('first', 'of many');
  for (const write of writes) apply(machine, write);
  return machine;
}

function restored(machine: StateMachine): StateMachine {
  return restore(slicesOf(machine.beginSnapshot(), 1000));
}

test('a large store restored from a snapshot behaves like the original', async () => {
  await fc.assert(
    fc.property(steps, steps, (before, after) => {
      const machine = largeMachine(before);
      const copy = restored(machine);
      assert.equal(copy.store.usedBytes, machine.store.usedBytes);
      assert.equal(copy.store.size, machine.store.size);
      for (const write of after) assert.deepEqual(apply(copy, write), apply(machine, write));
      assert.deepEqual(stateOf(copy), stateOf(machine));
    }),
  );
});

test('a snapshot of a large store is unaffected by writes made while it is being taken', async () => {
  const sliceBytes = fc.integer({ min: 1, max: 60 });
  const meanwhile = fc.array(fc.oneof(step, sliceBytes), { maxLength: 60 });
  await fc.assert(
    fc.property(steps, steps, meanwhile, (before, after, actions) => {
      const machine = restored(largeMachine(before));
      for (const write of after) apply(machine, write);
      const expected = stateOf(restored(machine));
      const snapshot = machine.beginSnapshot();
      const slices: string[] = [];
      let isLast = false;
      for (const action of actions) {
        if (typeof action !== 'number') apply(machine, action);
        else if (!isLast) {
          const slice = snapshot.take(action);
          slices.push(slice.data);
          isLast = slice.isLast;
        }
      }
      if (!isLast) slices.push(...slicesOf(snapshot, 500));
      assert.deepEqual(stateOf(restore(slices)), expected);
    }),
  );
});

test('the key-value store gives the same replies whether its keys are in one hash table or in many', async () => {
  await fc.assert(
    fc.property(steps, (writes) => {
      const [large, small] = [largeMachine([]), newMachine()];
      small.store.set('first', 'of many');
      for (const write of writes) assert.deepEqual(apply(large, write), apply(small, write));
      assert.deepEqual(stateOf(large), stateOf(small));
    }),
  );
});

test('400,000 short keys use under 40 bytes of heap each, and all survive a restore', () => {
  const count = 400_000;
  const beforeBytes = usedHeapBytes();
  const machine = newMachine();
  for (let at = 0; at < count; at += 1) machine.store.set(`key:${at}`, `${at}`.padEnd(64));
  run(machine, ['set', 'late', 'value', 'px', '1000']);
  const { store } = restored(machine);
  const bytes = (usedHeapBytes() - beforeBytes) / (2 * count);
  assert.ok(bytes < 40, `${bytes} bytes a key`);
  assert.deepEqual([store.size, store.expiringSize], [count + 1, 1]);
  assert.equal(store.usedBytes, machine.store.usedBytes);
  for (let at = 0; at < count; at += 1) assert.equal(store.get(`key:${at}`), `${at}`.padEnd(64));
  assert.equal(store.get(`key:${count}`), undefined);
});

test('after 5,000 keys are added and deleted, a database and its restored snapshot return the same SCAN cursor', () => {
  const machine = newMachine();
  const store = machine.keyspace.database(1);
  const keys = Array.from({ length: 5000 }, (_, at) => `key:${at}`);
  for (const key of keys) store.set(key, 'value');
  for (const key of keys) store.delete(key);
  const copy = restored(machine).keyspace.database(1);
  for (const each of [store, copy]) for (const key of keys.slice(0, 50)) each.set(key, 'value');
  assert.equal(copy.scan(0, 10).next, store.scan(0, 10).next);
  assert.equal(copy.pickKey(7), store.pickKey(7));
});

test('a snapshot restores thousands of keys that all have the same hash', () => {
  const [end, value] = ['k'.repeat(64), 'v'.repeat(3900)];
  const count = Math.ceil(valueBytesMax / value.length);
  const machine = largeMachine([]);
  for (let at = 0; at < count; at += 1) machine.store.set(`${end}${1e6 + at}${end}`, value);
  const { store } = restore(slicesOf(machine.beginSnapshot(), 120 * 1024));
  assert.deepEqual([store.size, store.usedBytes], [count + 1, machine.store.usedBytes]);
});

/**
 * Returns a snapshot in format version 3, in which the first shard holds the given encoded batches of keys and the
 * other shards are empty.
 */
function olderSnapshot(groups: readonly string[]): string[] {
  const emptyMaps = Array.from({ length: shardCount - 1 }, () => ['0', '1', '']).flat();
  return ['3', '0', '0', '0', '0', `${groups.length}`, ...groups, ...emptyMaps].map(encodeBytes);
}

test('a snapshot in the older format 3 is restored, unless its keys are duplicated or truncated', () => {
  const group = '\u0002\u0005\u0001a\u00011\u0001b\u000222';
  const { store } = restore(olderSnapshot(['', group]));
  assert.deepEqual([store.size, store.get('a'), store.get('b')], [2, '1', '22']);
  for (const groups of [[group, group], [group.slice(0, -1)], [group.slice(0, -3)]])
    assert.throws(() => restore(olderSnapshot(groups)), { code: 'LETO_DATA_DAMAGED' });
});
