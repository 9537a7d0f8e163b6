/**
 * The client that `cluster.client()` returns. It must be as safe to use in a test as plain ioredis.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { before, test } from 'node:test';
import { Redis } from 'ioredis';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { Authority } from '../../helpers/certificates.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';

const scope = fileScope();
let cluster: Cluster;
before(async () => {
  cluster = await endWithTest(scope, startCluster(steadyTiming));
});

const transfer = async (of = cluster) => of.transfer((await of.leader()).id === 'n1' ? 'n2' : 'n1');

test('a caught command error causes no unhandled rejection, before or after the client connects', async () => {
  const client = cluster.client();
  // Node fails the test if there is an unhandled rejection.
  await assert.rejects(client.lpush('key'), /wrong number of arguments/);
  await assert.rejects(client.lpush('key'), /wrong number of arguments/);
  const [[error] = []] = (await client.pipeline().lpush('key').exec()) ?? [];
  assert.match(String(error), /wrong number of arguments/);
  assert.equal(await client.ping(), 'PONG');
});

test('the client fails over to a new leader while the old one is paused', async () => {
  const client = cluster.client();
  await client.set('greeting', 'hello');
  await cluster.during(cluster.pause('leader'), async () => {
    assert.equal(await client.get('greeting'), 'hello');
  });
  await cluster.waitForReady();
});

test('a client and its duplicate() reconnect after the leader is killed, and disconnect when the cluster closes', async (t) => {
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

test('a pending command rejects if the client is disconnected while it is reconnecting', async () => {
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

test("cluster.client() uses the cluster's TLS settings and password, also after a leader change", {
  skip: missing('openssl'),
}, async (t) => {
  const tls = await (await Authority.create(t)).identity('test');
  const other = await endWithTest(t, startCluster({ ...steadyTiming, password: 'secret', tls }));
  const client = other.client();
  await client.set('a', 'b');
  await transfer(other);
  assert.equal(await client.get('a'), 'b');
  assert.equal(await other.during(other.pause('leader'), () => client.get('a')), 'b');
});

test('cluster.client() accepts ioredis options other than `port`, and client.duplicate() inherits them', async () => {
  const client = cluster.client({ keyPrefix: 'shop:', db: 2, lazyConnect: true });
  assert.equal(client.status, 'wait');
  await client.duplicate().set('a', 'b');
  assert.equal(await cluster.client({ db: 2 }).get('shop:a'), 'b');
  assert.throws(() => cluster.client({ port: 1 }), /leave out the option port/);
});

for (const follower of ['error', 'readonly', 'moved'] as const) {
  test(`a plain ioredis client built from client.options keeps writing across leadership transfers, with the cluster option follower: ${follower}`, async (t) => {
    const other = await endWithTest(t, startCluster({ ...steadyTiming, follower }));
    const copy = endWithTest(t, new Redis({ ...other.client().options } as object));
    copy.on('error', () => {});
    // Add an event listener to keep the process alive, because a plain ioredis client built from `client.options` does
    // not.
    other.watch(() => {});
    let isWriting = true;
    const writer = async () => {
      while (isWriting) await copy.set('a', 'b');
    };
    const transfers = async () => {
      for (let round = 0; round < 4; round += 1) {
        await copy.set('c', 'd');
        await transfer(other);
      }
    };
    await Promise.all([writer(), transfers().finally(() => (isWriting = false))]);
  });
}

test('the host and port in client.options lead to the current leader', async (t) => {
  const { host = '', port = 0 } = { ...cluster.client().options };
  await transfer();
  const plain = endWithTest(t, new Redis({ host, port }));
  assert.equal(await plain.set('a', 'b'), 'OK');
});

test("each write is applied exactly once across leadership transfers, even if ioredis's reconnectOnError also asks to resend it", async (t) => {
  const other = await endWithTest(t, startCluster({ ...steadyTiming, follower: 'readonly' }));
  const client = other.client({ reconnectOnError: () => 2 });
  let [count, isWriting] = [0, true];
  const writer = async () => {
    while (isWriting) assert.equal(await client.incr('count'), ++count);
  };
  const transfers = async () => {
    for (let round = 0; round < 4; round += 1) await transfer(other);
  };
  await client.ping();
  await Promise.all([writer(), transfers().finally(() => (isWriting = false))]);
  assert.equal(await client.get('count'), `${count}`);
});

test('if reconnectOnError asks for a resend after an error unrelated to leadership, the command is resent exactly once', async () => {
  await cluster.client().set('busy', 'yes');
  const script = `if redis.call('DEL', 'busy') == 1 then return redis.error_reply('TRYAGAIN') end
    return redis.call('INCR', 'tries')`;
  const client = cluster.client({ reconnectOnError: () => 2 });
  assert.equal(await client.eval(script, 0), 1);
  assert.equal(await client.get('tries'), '1');
});

test('cluster.client() ignores options whose value is undefined', async (t) => {
  const other = await endWithTest(t, startCluster({ nodes: 1, password: 'secret' }));
  const client = other.client({ password: undefined, host: undefined } as object);
  assert.equal(await client.ping(), 'PONG');
});

test('cluster.node(id) still returns a usable handle after the LEAVE command has removed that node from the cluster', async (t) => {
  const other = await endWithTest(t, startCluster(steadyTiming));
  await other.transfer('n1');
  const { url } = other.node('n3');
  await other.client().call('leave', 'n3');
  await other.waitFor(({ nodes }) => nodes.length === 2);
  assert.deepEqual(await other.node('n3').stop(), { nodes: ['n3'] });
  assert.deepEqual([other.node('n3').url, other.node('n3').status().state], [url, 'dead']);
});

test('with autoResendUnfulfilledCommands off, unanswered commands reject on a leader change', async () => {
  const client = cluster.client({ autoResendUnfulfilledCommands: false });
  await client.ping();
  await Promise.all([assert.rejects(client.blpop('nothing', 0), /is closed/), transfer()]);
  assert.equal(await client.ping(), 'PONG');
});

test('a PUBLISH and an RPUSH right after a leader change reach clients that were already waiting in SUBSCRIBE and BLPOP', async () => {
  const [client, subscriber, worker] = [cluster.client(), cluster.client(), cluster.client()];
  await Promise.all([client.ping(), subscriber.subscribe('news'), worker.ping()]);
  const [heard, job] = [once(subscriber, 'message'), worker.blpop('jobs', 0)];
  await transfer();
  await Promise.all([client.publish('news', 'first'), client.rpush('jobs', 'one')]);
  assert.deepEqual(await Promise.all([heard, job]), [
    ['news', 'first'],
    ['jobs', 'one'],
  ]);
});

test('commands queued while there is no leader run in the database that was selected for them', async () => {
  const client = cluster.client();
  await client.select(3);
  await cluster.kill('all');
  await until(async () => client.status === 'connecting');
  await Promise.all([client.set('db', 3), client.select(4), cluster.restart('all')]);
  await client.set('db', 4);
  const values = [0, 3, 4].map((db) => cluster.client({ db }).get('db'));
  assert.deepEqual(await Promise.all(values), [null, '3', '4']);
  await cluster.waitForReady();
});

test('EXEC aborts if its WATCH was set on the previous leader', async () => {
  const client = cluster.client();
  await client.watch('stock');
  await transfer();
  await cluster.client().set('stock', 0);
  assert.equal(await client.multi().set('stock', 9).exec(), null);
  await client.watch('stock');
  assert.deepEqual(await client.multi().incr('stock').exec(), [[null, 1]]);
});

test('a WATCH transaction rejects with UNCERTAIN if the connection drops before its reply', async () => {
  const client = cluster.client();
  await client.watch('seats');
  const result = client.multi().incr('seats').exec();
  client.stream.destroy();
  await assert.rejects(result, /UNCERTAIN/);
  assert.deepEqual(await client.multi().ping().exec(), [[null, 'PONG']]);
});

test('a write resent after a lost reply is applied only once if the client enabled deduplication with RAFT SESSION', async () => {
  const client = cluster.client();
  await client.call('RAFT', 'SESSION', 'till', 1);
  client.stream.pause();
  const count = client.incr('paid');
  const other = cluster.client();
  await until(async () => (await other.get('paid')) === '1');
  client.stream.destroy();
  assert.deepEqual([await count, await other.get('paid')], [1, '1']);
});

test('without a leader, a client with maxRetriesPerRequest gives up, and a client without it keeps waiting', async () => {
  const [limited, patient] = [1, null].map((maxRetriesPerRequest) =>
    cluster.client({ connectTimeout: 100, maxRetriesPerRequest }),
  );
  await cluster.kill('all');
  const waiting = patient?.set('a', 'late');
  await assert.rejects(async () => limited?.get('a'), /max retries/);
  await cluster.restart('all');
  assert.equal(await waiting, 'OK');
  await cluster.waitForReady();
});

test('a READONLY error returned by a script reaches the caller instead of causing a retry', async () => {
  await assert.rejects(
    cluster.client().eval("return redis.error_reply('READONLY x')", 0),
    /READONLY x/,
  );
});
