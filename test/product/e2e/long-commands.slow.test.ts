/** Tests commands on collections of 100,000 elements, which block a node for a long time on a slow machine. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { assertNoElection } from '../../helpers/lasting-leader.ts';
import { openClient } from '../../helpers/load.ts';
import { endWithTest } from '../../helpers/resources.ts';

const size = 100_000;
const membersPerCommand = 10_000;

test('slow commands on sorted sets of 100,000 members cause no election', async (t) => {
  const cluster = await endWithTest(t, LocalCluster.start({ port: 0 }));
  await assertNoElection(cluster, async (port) => {
    const client = endWithTest(t, openClient(port));
    await client.connect();
    await client.flushall();
    for (let at = 0; at < size; at += membersPerCommand) {
      const ranks = Array.from({ length: membersPerCommand }, (_, rank) => at + rank);
      await client.zadd('a', ...ranks.flatMap((rank) => [rank, `m${rank}`]));
      await client.zadd('b', ...ranks.flatMap((rank) => [rank, `m${rank + size / 2}`]));
    }
    assert.equal(await client.zunionstore('both', 2, 'a', 'b'), 1.5 * size);
    assert.equal((await client.zinter(2, 'a', 'b')).length, size / 2);
    const results = await client
      .multi()
      .zinterstore('shared', 2, 'a', 'b')
      .zdiffstore('others', 2, 'a', 'b')
      .zunion(2, 'shared', 'others')
      .exec();
    const union = results?.at(-1)?.[1];
    assert.ok(Array.isArray(union));
    assert.equal(union.length, size);
    assert.equal(await client.zremrangebyrank('both', 0, -1), 1.5 * size);
  });
});
