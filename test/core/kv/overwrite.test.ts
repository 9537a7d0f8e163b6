import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newMachine } from '../../helpers/machines.ts';

test("a store's digest and size do not depend on values that have been overwritten", () => {
  const written = (...patterns: string[]) => {
    // This store keeps the first key of each shard as a string, and packs the others.
    const store = newMachine({ keysInOneMapMax: 256 }).store;
    for (const pattern of patterns)
      for (let at = 0; at < 3000; at += 1) store.set(`k${at}`, ''.padEnd(at % 130, pattern));
    return [store.digest, store.usedBytes, store.get('k2999')];
  };
  assert.deepEqual(written('\xff\x80old', '\x00new\xfe'), written('\x00new\xfe'));
  assert.notEqual(written('a')[0], written('b')[0]);
});
