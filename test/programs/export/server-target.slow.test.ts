/**
 * Tests how a copy between two real servers handles clock differences, and keys that are missing at
 * the end.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { DataCopy, ServerSource, ServerTarget } from '../../../src/programs/export/index.ts';
import { missing } from '../../helpers/tools.ts';
import { openServer, startRedis } from './servers.ts';

const skip = missing('redis-server');
const options = { skipsUnsupported: false, onProgress: () => {} };
const farMs = 4_102_444_800_000;

async function openRedis(t: TestContext) {
  const { port, client } = await startRedis(t);
  return { client, server: await openServer(t, port) };
}

test("an exported key keeps its remaining TTL when the source server's clock is an hour behind the target's", {
  skip,
}, async (t) => {
  const [from, to] = [await openRedis(t), await openRedis(t)];
  await from.client.set('lock', 'mine', 'PXAT', farMs);
  const source = new ServerSource(from.server, -3_600_000);
  const target = await ServerTarget.open(to.server, false);
  const { warnings } = await new DataCopy(source, target, options).run();
  assert.match(warnings.join(), /is 3600000 ms ahead of the source's/);
  assert.equal(await to.client.pexpiretime('lock'), `${farMs + 3_600_000}`);
});

test('an export to Redis fails its final key count if an unexpired key is missing from the target', {
  skip,
}, async (t) => {
  const [from, to] = [await openRedis(t), await openRedis(t)];
  const target = await ServerTarget.open(to.server, false);
  await target.begin(new ServerSource(from.server, 0));
  const lines = ['SELECT 0', 'DEL a', 'SET a 1', 'DEL b', 'SET b 1', 'PEXPIREAT b 5'];
  await target.write(lines.map((line) => line.split(' ')));
  assert.equal(await target.finish(), 1);
  await to.client.del('a');
  await assert.rejects(target.finish(), /database 0 of \S+ holds 0 keys instead of 1/);
});
