/** Tests the memory accounting of the store. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../helpers/fast-check.ts';
import { newMachine } from '../../helpers/machines.ts';
import { entriesOf } from './content.ts';
import { usedHeapBytes } from './heap.ts';
import { run } from './transcript.ts';

const overheadBytes = 120;

const operation = fc.oneof(
  fc.record({ set: fc.constantFrom('', 'a', 'bb', 'ccc'), value: fc.string() }),
  fc.record({ remove: fc.constantFrom('', 'a', 'bb', 'ccc') }),
  fc.record({ clear: fc.constant(true) }),
);

test("a store's usedBytes equals the size of its keys and values plus a fixed overhead per key, after any sets, deletes and clears", async () => {
  await fc.assert(
    fc.property(fc.array(operation, { maxLength: 60 }), fc.nat(5), (operations, oneMapMax) => {
      const store = newMachine({ keysInOneMapMax: oneMapMax }).store;
      const model = new Map<string, string>();
      for (const change of operations) {
        if ('clear' in change) {
          store.clear();
          model.clear();
        } else if ('remove' in change) {
          assert.equal(store.delete(change.remove), model.delete(change.remove));
        } else {
          store.set(change.set, change.value);
          model.set(change.set, change.value);
        }
      }
      const bytes = [...model].map(([key, value]) => key.length + value.length + overheadBytes);
      assert.equal(
        store.usedBytes,
        bytes.reduce((sum, count) => sum + count, 0),
      );
      assert.deepEqual(new Map(entriesOf(store)), model);
      assert.equal(store.size, model.size);
    }),
  );
});

test("a small value stored by MSET does not prevent garbage collection of the command's other, large arguments", () => {
  const machine = newMachine();
  const large = 1_000_000;
  const beforeBytes = usedHeapBytes();
  for (let at = 0; at < 25; at += 1) {
    run(machine, ['mset', 'large', 'x'.repeat(large), `key ${at}`, `a value of its own ${at}`]);
    run(machine, ['del', 'large']);
  }
  const heapUsed = usedHeapBytes() - beforeBytes;
  assert.ok(machine.store.usedBytes < 5000);
  assert.ok(heapUsed < 10 * large, `${heapUsed} bytes are used for ${machine.store.usedBytes}`);
});

test('when 5,000 keys expire together, the key count drops by only 1,000 until they are actually deleted', () => {
  const { keyspace, store } = newMachine();
  for (let at = 0; at < 5000; at += 1) store.set(`key ${at}`, '', 1);
  keyspace.logTimeMs = 1;
  assert.equal(store.get('key 0'), undefined);
  assert.equal(store.size, 4000);
  assert.equal(store.expiringSize, 4000);
  for (let entry = 0; entry < 50; entry += 1) store.removeExpired();
  assert.equal(store.size, 0);
});

test('a key of 16 bytes with a value of 64 takes at most 190 bytes of memory', () => {
  const machine = newMachine();
  const count = 100_000;
  const beforeBytes = usedHeapBytes();
  for (let at = 0; at < count; at += 1) {
    run(machine, ['set', `key:${`${at}`.padStart(12, '0')}`, `${at}`.padEnd(64)]);
  }
  const bytes = (usedHeapBytes() - beforeBytes) / count;
  assert.ok(bytes < 190, `${bytes} bytes a key`);
  assert.equal(machine.store.size, count);
});

test('a scan of a sharded store stops as soon as it has enough keys', () => {
  const store = newMachine({ keysInOneMapMax: 1 }).store;
  for (const key of 'abc') store.set(key, '');
  for (const count of [1, 2]) assert.equal(store.scan(0, count).keys.length, count);
});
