/** Asks redis-server for the replies that test/core/lua/probes claims to be Redis's. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { probeFiles, readProbes, showTree } from '../../core/lua/probes.js';
import { missing } from '../../helpers/tools.js';
import { RedisPeer } from './peers.js';

test('Redis gives the replies that scripts are tested against', {
  skip: missing('redis-server'),
}, async (t) => {
  const redis = await RedisPeer.start(t);
  // A flush of the scripts also undoes what one of them has set in a library.
  const reset = [['flushall'], ['script', 'flush']];
  for (const { words, reply } of probeFiles.flatMap(readProbes)) {
    const [, , found] = await redis.ask([...reset, words]);
    assert.ok(found);
    assert.equal(showTree(found), reply, words[1]);
  }
});
