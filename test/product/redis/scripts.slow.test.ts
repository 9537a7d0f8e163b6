/** Checks the expected replies in test/core/lua/probes against a real redis-server. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { probeFiles, readProbes, showTree } from '../../core/lua/probes.ts';
import { missing } from '../../helpers/tools.ts';
import { RedisPeer } from './peers.ts';

test('real Redis returns the replies that our Lua script tests expect', {
  skip: missing('redis-server'),
}, async (t) => {
  const redis = await RedisPeer.start(t);
  // Reset Redis before each script. SCRIPT FLUSH also undoes any changes that the previous script made to Lua's
  // standard libraries.
  const reset = [['flushall'], ['script', 'flush']];
  for (const { words, reply } of probeFiles.flatMap(readProbes)) {
    const [, , found] = await redis.ask([...reset, words]);
    assert.ok(found);
    assert.equal(showTree(found), reply, words[1]);
  }
});
