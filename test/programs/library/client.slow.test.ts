/** The client that a cluster returns. It must be as safe in a test as the ioredis that it is made of. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { before, test } from 'node:test';
import { type Cluster, startCluster } from '../../../src/programs/library/index.js';
import { Authority } from '../../helpers/certificates.js';
import { endWithTest, fileEnding } from '../../helpers/resources.js';
import { steadyTiming } from '../../helpers/timing.js';
import { missing } from '../../helpers/tools.js';

const ending = fileEnding();
let cluster: Cluster;
before(async () => {
  cluster = await endWithTest(ending, startCluster(steadyTiming));
});

test('an error that was caught is over, whether its command waited for a connection or not', async () => {
  const client = cluster.client();
  // Node ends a test in which a promise rejects that nobody handles.
  await assert.rejects(client.lpush('key'), /wrong number of arguments/);
  await assert.rejects(client.lpush('key'), /wrong number of arguments/);
  const [[error] = []] = (await client.pipeline().lpush('key').exec()) ?? [];
  assert.match(String(error), /wrong number of arguments/);
  assert.equal(await client.ping(), 'PONG');
});

test('the client goes on while its leader is paused', async () => {
  const client = cluster.client();
  await client.set('greeting', 'hello');
  await cluster.during(cluster.pause('leader'), async () => {
    assert.equal(await client.get('greeting'), 'hello');
  });
  await cluster.waitForReady();
});

test('a client and its duplicates follow the leader, and end with the cluster', async (t) => {
  const other = await endWithTest(t, startCluster(steadyTiming));
  const client = other.client();
  const subscriber = client.duplicate();
  await subscriber.subscribe('news');
  const old = await other.leader();
  await old.kill();
  await client.set('a', 'b');
  assert.equal(await subscriber.ping(), 'PONG');
  const ends = [client, subscriber].map((each) => once(each, 'end'));
  await other.close();
  await Promise.all(ends);
  await assert.rejects(client.get('a'), /Connection is closed/);
});

test('a command is rejected when its client ends in the handshake of the next connection', async () => {
  const client = cluster.client();
  await client.ping();
  const popped = client.blpop('nothing', 0);
  client.once('connect', () => {
    client.disconnect();
    client.stream.destroy();
  });
  client.stream.destroy();
  await assert.rejects(popped, /Connection is closed/);
});

test('the client of a cluster with TLS and a password has both', {
  skip: missing('openssl'),
}, async (t) => {
  const tls = await (await Authority.create(t)).identity('test');
  const other = await endWithTest(t, startCluster({ nodes: 1, password: 'secret', tls }));
  assert.equal(await other.client().ping(), 'PONG');
});
