import assert from 'node:assert/strict';
import { test } from 'node:test';
import { StateMachine } from '../../../src/core/kv/index.js';

test("a store's digest and size do not depend on values that have been overwritten", () => {
  const written = (...patterns: string[]) => {
    const { store } = new StateMachine();
    for (const pattern of patterns)
      for (let at = 0; at < 40_000; at += 1) store.set(`k${at}`, ''.padEnd(at % 130, pattern));
    return [store.digest, store.usedBytes, store.get('k39999')];
  };
  assert.deepEqual(written('\xff\x80old', '\x00new\xfe'), written('\x00new\xfe'));
  assert.notEqual(written('a')[0], written('b')[0]);
});
