/** Tests what notifications about keys cost. Their names are compared with Redis's in test/product/redis. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KeyEvents } from '../../../src/core/kv/index.js';
import { MachineClient } from './transcript.js';

/** With a search for each key, this many would take minutes. */
const keyCount = 100_000;

test('a command that changes many keys finds the name of its event once', () => {
  const client = new MachineClient();
  const names = new Map<string, number>();
  client.machine.keyspace.events = new KeyEvents(({ name }) =>
    names.set(name, (names.get(name) ?? 0) + 1),
  );
  const keys = Array.from({ length: keyCount }, (_, at) => `k${at}`);
  client.run(['mset', ...keys.flatMap((key) => [key, ''])]);
  client.run(['del', ...keys, ...keys]);
  assert.deepEqual(Object.fromEntries(names), { new: keyCount, set: keyCount, del: keyCount });
});
