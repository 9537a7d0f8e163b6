/** Checks the expected replies in test/core/lua/probes against a real redis-server, and compares generated scripts. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { probeFiles, readProbes, showTree } from '../../core/lua/probes.ts';
import { missing } from '../../helpers/tools.ts';
import * as generated from './generated-scripts.ts';
import { MachinePeer, RedisPeer } from './peers.ts';
import { sentText } from './reply-text.ts';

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

for (const [name, calls] of Object.entries(generated))
  test(`the generated ${name} get the replies of real Redis`, {
    skip: missing('redis-server'),
  }, async (t) => {
    const redis = await RedisPeer.start(t);
    const machine = new MachinePeer();
    for (const protocol of [2, 3] as const) {
      await redis.ask([['hello', `${protocol}`]]);
      for (const words of calls)
        assert.equal(
          sentText(machine.ask(words, protocol)),
          await redis.askText(words),
          words.join(' '),
        );
    }
  });
