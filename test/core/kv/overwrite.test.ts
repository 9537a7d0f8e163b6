import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Keyspace } from '../../../src/core/kv/store/keyspace.js';

test("a store's digest and size do not depend on values that have been overwritten", () => {
  const written = (...patterns: string[]) => {
    // This store keeps the first key of each shard as a string, and packs the others.
    const store = new Keyspace(256).database(0);
    for (const pattern of patterns)
      for (let at = 0; at < 3000; at += 1) store.set(`k${at}`, ''.padEnd(at % 130, pattern));
    return [store.digest, store.usedBytes, store.get('k2999')];
  };
  assert.deepEqual(written('\xff\x80old', '\x00new\xfe'), written('\x00new\xfe'));
  assert.notEqual(written('a')[0], written('b')[0]);
});
