/** Tests taking snapshots while the state changes. For damaged ones see restorer.test.ts. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { valueBytesMax } from '../../../src/core/base/limits.ts';
import { StateMachineRestorer } from '../../../src/core/kv/index.ts';
import { keysAt, valueAt } from '../../../src/core/kv/store/packed-records.ts';
import type { Store } from '../../../src/core/kv/store/store.ts';
import type { ShardContent } from '../../../src/core/kv/store/store-snapshot.ts';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { usedHeapBytes } from './heap.ts';
import { apply, restore, sameHashKeys, slicesOf, stateOf, step } from './machine-state.ts';
import { run } from './transcript.ts';

const steps = fc.array(step, { maxLength: 40 });
const sliceBytes = fc.oneof(fc.integer({ min: 1, max: 60 }), fc.constant(4096));
/**
 * Generates what happens while a snapshot is being taken. Each item is either a write, or a number, which means reading
 * up to that many bytes of the snapshot.
 */
const meanwhile = fc.array(fc.oneof(step, sliceBytes), { maxLength: 60 });

test('a snapshot is unaffected by writes applied while it is being taken', async () => {
  await fc.assert(
    fc.property(steps, meanwhile, sliceBytes, (before, actions, restBytes) => {
      const machine = newMachine();
      const twin = newMachine();
      for (const write of before) assert.deepEqual(apply(machine, write), apply(twin, write));
      const expected = stateOf(machine);
      const snapshot = machine.beginSnapshot();
      const slices: string[] = [];
      let isLast = false;
      for (const action of actions) {
        if (typeof action !== 'number') {
          assert.deepEqual(apply(machine, action), apply(twin, action));
        } else if (!isLast) {
          const slice = snapshot.take(action);
          assert.ok(slice.data.length > 0 && slice.data.length <= action);
          slices.push(slice.data);
          isLast = slice.isLast;
        }
      }
      if (!isLast) slices.push(...slicesOf(snapshot, restBytes));
      assert.deepEqual(stateOf(restore(slices)), expected);
      assert.deepEqual(stateOf(machine), stateOf(twin));
    }),
    { numRuns: 1000 },
  );
});

test('a state machine restored from a snapshot behaves like the original', async () => {
  await fc.assert(
    fc.property(steps, steps, (before, after) => {
      const machine = newMachine();
      for (const write of before) apply(machine, write);
      const restored = restore(slicesOf(machine.beginSnapshot(), 100));
      for (const write of after) assert.deepEqual(apply(restored, write), apply(machine, write));
      assert.deepEqual(stateOf(restored), stateOf(machine));
    }),
  );
});

test('a snapshot holds the state from the moment it began, even if an earlier snapshot was cancelled midway', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(steps, fc.nat(20)), { maxLength: 5 }), (rounds) => {
      const machine = newMachine();
      for (const [writes, bytesTaken] of rounds) {
        for (const write of writes) apply(machine, write);
        const cancelled = machine.beginSnapshot();
        cancelled.take(bytesTaken + 1);
        for (const write of writes) apply(machine, write);
        cancelled.cancel();
        const expected = stateOf(machine);
        const snapshot = machine.beginSnapshot();
        cancelled.cancel();
        for (const write of writes) apply(machine, write);
        assert.deepEqual(stateOf(restore(slicesOf(snapshot, 50))), expected);
      }
    }),
  );
});

test('an empty state machine can be restored from its snapshot', () => {
  const slices = slicesOf(newMachine().beginSnapshot(), 1000);
  assert.equal(slices.length, 1);
  assert.deepEqual(stateOf(restore(slices)), stateOf(newMachine()));
});

test('starting a snapshot while another is in progress throws, as does reading from a finished or cancelled snapshot', () => {
  const machine = newMachine();
  const snapshot = machine.beginSnapshot();
  assert.throws(() => machine.beginSnapshot(), { code: 'LETO_ASSERTION' });
  slicesOf(snapshot, 1000);
  assert.throws(() => snapshot.take(1000), { code: 'LETO_ASSERTION' });
  const other = machine.beginSnapshot();
  other.cancel();
  assert.throws(() => other.take(1000), { code: 'LETO_ASSERTION' });
});

test('FLUSHALL in the middle of a snapshot empties the state machine but not the snapshot', () => {
  const machine = newMachine();
  for (let at = 0; at < 1000; at += 1) run(machine, ['set', `key ${at}`, `value ${at}`]);
  const expected = stateOf(machine);
  const snapshot = machine.beginSnapshot();
  const first = snapshot.take(1000).data;
  run(machine, ['set', 'key 999', 'changed']);
  run(machine, ['flushall']);
  run(machine, ['set', 'key 500', 'new']);
  assert.equal(machine.store.size, 1);
  assert.deepEqual(stateOf(restore([first, ...slicesOf(snapshot, 1000)])), expected);
});

test('a value of the maximum size survives a snapshot that is taken in chunks of 128 KiB', () => {
  const machine = newMachine();
  const largest = 'abcdefgh'.repeat(valueBytesMax / 8);
  run(machine, ['set', 'small', 'value']);
  run(machine, ['set', 'large', largest]);
  run(machine, ['set', 'last', '']);
  const slices = slicesOf(machine.beginSnapshot(), 128 * 1024);
  // The large value does not share a slice with the small key before it, which adds one slice to the count.
  assert.equal(slices.length, 514);
  assert.ok(slices.slice(1, -1).every(({ length }) => length === 128 * 1024));
  const { store } = restore(slices);
  assert.ok(store.get('large') === largest);
  assert.deepEqual([store.size, store.get('small'), store.get('last')], [3, 'value', '']);
});

test('overwriting keys repeatedly during a snapshot keeps only one old value per key in memory', () => {
  const machine = newMachine();
  const keys = Array.from({ length: 100 }, (_, at) => `key ${at}`);
  const writeAll = (round: number) => {
    for (const key of keys) run(machine, ['set', key, `${round}`.padEnd(100_000)]);
  };
  writeAll(0);
  const snapshot = machine.beginSnapshot();
  const beforeBytes = usedHeapBytes();
  for (let round = 1; round < 10; round += 1) writeAll(round);
  assert.ok(usedHeapBytes() - beforeBytes < 15_000_000);
  const slices = slicesOf(snapshot, 128 * 1024);
  const { store } = restore(slices);
  for (const key of keys) assert.equal(store.get(key)?.trimEnd(), '0');
  store.clear();
  slices.length = 0;
  assert.ok(usedHeapBytes() - beforeBytes < 5_000_000);
});

/** Changes 100 keys during a snapshot, and returns the sorted keys that the snapshot contains. */
function keysInSnapshot(oneMapMax: number, change: (store: Store, at: number) => void): number[] {
  const store = newMachine({ keysInOneMapMax: oneMapMax }).store;
  for (let at = 0; at < 100; at += 1) store.set(`${at}`, 'before');
  const snapshot = store.beginSnapshot();
  for (let at = 0; at < 100; at += 1) change(store, at);
  const keys: number[] = [];
  for (let shard = snapshot.nextShard(); shard !== null; shard = snapshot.nextShard())
    for (const { key, value } of [...shard.keys, ...unpacked(shard)]) {
      assert.equal(value, 'before');
      keys.push(Number(key));
    }
  return keys.sort((a, b) => a - b);
}

function unpacked({ packed }: ShardContent) {
  if (!packed) return [];
  const { bytes } = packed;
  return packed
    .positions()
    .map((at) => ({ key: keysAt(bytes, [at])[0], value: valueAt(bytes, at) }));
}

test('a snapshot contains each key exactly once, even if keys are changed, deleted or recreated while it is taken', () => {
  const changes: ((store: Store, at: number) => void)[] = [
    () => {},
    (store, at) => store.set(`${at}`, 'after'),
    (store, at) => store.delete(`${at}`),
    (store, at) => {
      store.delete(`${at}`);
      store.set(`${at}`, 'again');
      store.set(`new ${at}`, 'new');
    },
    (store, at) => (at % 3 === 0 ? store.delete(`${at}`) : store.set(`${at}`, 'after')),
    (store, at) => at < 99 && store.set(`${at}`, 'after'),
  ];
  const expected = Array.from({ length: 100 }, (_, at) => at);
  // A store is sharded once it has more than `oneMapMax` keys. These values give a store that is never sharded, one
  // that already is, and one that becomes sharded during the snapshot.
  for (const oneMapMax of [1000, 10, 100])
    for (const change of changes) assert.deepEqual(keysInSnapshot(oneMapMax, change), expected);
});

test('a snapshot keeps scripts and libraries that have never run, and a full table of sessions', () => {
  const script = ['script', 'load', 'return 1'];
  const library = [
    'function',
    'load',
    "#!lua name=a\nredis.register_function('f', function() end)",
  ];
  for (const commands of [[script], [library], [script, library]]) {
    const machine = newMachine({ sessionsMax: 1 });
    for (const [serial, words] of commands.entries())
      assert.equal(
        run(machine, words, { logTimeMs: 0, session: { id: 'me', serial } }).type,
        'bulk',
      );
    const restorer = new StateMachineRestorer(1);
    restorer.take(slicesOf(machine.beginSnapshot(), 1000).join(''));
    assert.deepEqual(stateOf(restorer.finish()), stateOf(machine));
  }
});

test('a snapshot keeps all keys of a shard that takes several batches, and the sharding of an emptied database', () => {
  const machine = newMachine({ keysInOneMapMax: 10 });
  for (const [at, key] of sameHashKeys(40).entries())
    machine.store.set(key, `${at}`.padEnd(at % 2 === 0 ? 3000 : 10));
  machine.keyspace.database(1).spread();
  const restored = restore(slicesOf(machine.beginSnapshot(), 65_536));
  assert.deepEqual(stateOf(restored), stateOf(machine));
  // The cursors of SCAN depend on it, and scripts may see them.
  assert.equal(restored.keyspace.database(1).isSpread, true);
});

test('the size and the digest of a collection after each kind of change are those of its restored copy', () => {
  const machine = newMachine();
  const lines = `rpush l a bb ccc dddd, lset l 1 longer, linsert l before a ee, lrem l 1 ccc, ltrim l 1 9, rpop l,
    hset h a 1 bb 22, hset h a longer, hdel h bb, sadd s 1 22 abc, srem s 22, zadd z 1 a 2 bb, zincrby z 5 a, zrem z bb,
    xadd x 1 f v, xadd x 2 f longer, xgroup create x g 0, xreadgroup group g ann streams x >, xclaim x g other 0 1,
    xack x g 2, xdel x 2, xgroup delconsumer x g other, xgroup destroy x g`;
  for (const line of lines.split(/,\s+/)) {
    assert.notEqual(run(machine, line.split(' ')).type, 'error', line);
    assert.deepEqual(stateOf(restore(slicesOf(machine.beginSnapshot(), 1000))), stateOf(machine));
  }
});
