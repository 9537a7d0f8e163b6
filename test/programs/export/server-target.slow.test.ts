/** How a copy between two real servers deals with their clocks, and with keys that are missing at the end. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import {
  DataCopy,
  RedisServer,
  ServerSource,
  ServerTarget,
} from '../../../src/programs/export/index.js';
import { atEnd } from '../../helpers/resources.js';
import { missing } from '../../helpers/tools.js';
import { startRedis } from './servers.js';

const skip = missing('redis-server');
const options = { skipsUnsupported: false, onProgress: () => {} };
const farMs = 4_102_444_800_000;

async function openRedis(t: TestContext) {
  const { port, client, url: label } = await startRedis(t);
  const login = { user: null, password: null, passwordAlias: null, tls: null };
  const advice = { password: '', tls: '' };
  const server = await RedisServer.open({ host: '127.0.0.1', port, label, advice, ...login });
  atEnd(t, () => server.close());
  return { client, server };
}

test('a key keeps its TTL when the clock of the source is an hour behind', { skip }, async (t) => {
  const [from, to] = [await openRedis(t), await openRedis(t)];
  await from.client.set('lock', 'mine', 'PXAT', farMs);
  from.server.clockAheadMs = -3_600_000;
  const target = await ServerTarget.open(to.server, false);
  const { warnings } = await new DataCopy(ServerSource.live(from.server), target, options).run();
  assert.match(warnings.join(), /is 3600000 ms ahead of the source's/);
  assert.equal(await to.client.pexpiretime('lock'), `${farMs + 3_600_000}`);
});

test('a missing key fails the count, unless it has expired on the way', { skip }, async (t) => {
  const [from, to] = [await openRedis(t), await openRedis(t)];
  const target = await ServerTarget.open(to.server, false);
  await target.begin(ServerSource.live(from.server));
  const lines = ['SELECT 0', 'DEL a', 'SET a 1', 'DEL b', 'SET b 1', 'PEXPIREAT b 5'];
  await target.write(lines.map((line) => line.split(' ')));
  assert.equal(await target.finish(), 1);
  await to.client.del('a');
  await assert.rejects(target.finish(), /database 0 of \S+ holds 0 keys instead of 1/);
});
