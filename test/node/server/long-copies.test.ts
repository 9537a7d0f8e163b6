/**
 * Tests that a node warns its peers before it spends a long time copying a large request or reply.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { longCopyBytesMin } from '../../../src/core/kv/index.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { startLeader } from './test-node.ts';

test('before copying a very large request or reply, a node warns its peers that it will be busy', async (t) => {
  const node = await startLeader(t);
  const client = await node.connect(t);
  for (const [length, count] of [
    [longCopyBytesMin / 2, 0],
    [longCopyBytesMin, 2],
  ] as const) {
    const value = 'x'.repeat(length);
    client.write(['a', value, 'b'].map((text) => encodeRequest(['echo', text])).join(''));
    assert.deepEqual(await client.values(3), ['a', value, 'b']);
    assert.equal(node.replica.raftState.announcementCount, count);
  }
});
