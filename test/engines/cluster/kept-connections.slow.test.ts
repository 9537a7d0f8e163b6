/** Tests the primary port with `keepConnections`, which moves only new connections to a new leader. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';
import { sha1 } from '../../../src/core/lua/index.ts';
import {
  type Cluster,
  connectCluster,
  type StartOptions,
  startCluster,
} from '../../../src/programs/library/index.ts';
import { until } from '../../helpers/leto.ts';
import { Program } from '../../helpers/program.ts';
import { atEnd, endWithTest, fileScope } from '../../helpers/resources.ts';
import { TestClient } from '../../node/server/test-client.ts';
import { skip } from '../sentinel/engine.ts';

const program = Program.create(fileScope());
process.env.LETO_CLUSTER_HOME = String(program.env.LETO_CLUSTER_HOME);

const start = (t: TestContext, options: StartOptions = {}) =>
  endWithTest(t, startCluster({ preset: 'managed-redis', ...options }));
const dial = (t: TestContext, url: string) => TestClient.connect(t, Number(new URL(url).port));

const unblocked =
  '-UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)';
const [script, callOfScript] = ['eval return(1) 0', `evalsha ${sha1('return(1)')} 0`];

async function application(t: TestContext, cluster: Cluster): Promise<TestClient> {
  const client = await dial(t, cluster.primaryUrl);
  await client.check(['set greeting hello', '+OK']);
  return client;
}

for (const engine of ['raft', 'sentinel'] as const) {
  const options = { skip: engine === 'sentinel' && skip };

  test(
    `on ${engine}, a transfer leaves only the clients of the primary port on the former leader, until reset()`,
    options,
    async (t) => {
      const cluster = await start(t, { engine });
      const [kept, subscriber] = [await application(t, cluster), await application(t, cluster)];
      await subscriber.ask('subscribe news');
      const direct = await dial(t, cluster.url);
      await direct.check(['ping', '+PONG']);
      const following = cluster.client();
      await following.ping();

      await cluster.transfer();
      await until(() => direct.socket.destroyed);
      await kept.check(['set greeting bye', /^-READONLY/]);
      assert.equal(await following.incr('visits'), 1);
      const fresh = await application(t, cluster);
      await fresh.ask('publish news hello');
      assert.deepEqual(await subscriber.value(), ['message', 'news', 'hello']);

      await cluster.reset();
      await until(() => kept.socket.destroyed && subscriber.socket.destroyed);
      await fresh.check(['incr visits', 1]);
    },
  );

  test(
    `on ${engine}, a connection to a paused leader stays open and silent until that node dies`,
    options,
    async (t) => {
      const cluster = await start(t, { engine });
      const kept = await application(t, cluster);
      const following = cluster.client();
      await following.ping();
      await cluster.waitForReady();
      const old = await cluster.leader();

      await old.pause();
      kept.send('ping');
      assert.equal(await following.incr('visits'), 1);
      await application(t, cluster);
      assert.deepEqual([kept.received, kept.socket.destroyed], ['', false]);

      await Promise.all([once(kept.socket, 'close'), old.kill()]);
    },
  );

  test(
    `on ${engine}, a transaction on a former leader changes the cached scripts only if WATCH lets it run`,
    options,
    async (t) => {
      const cluster = await start(t, { engine });
      const kept = await application(t, cluster);
      await cluster.transfer();
      await cluster.waitForReady();
      const writer = await application(t, cluster);
      const exists = `script exists ${sha1('return')}`;
      const queue = (call: string) => kept.check(['multi', '+OK'], [call, '+QUEUED']);

      for (const [call, before, after] of [
        ['script load return', 0, 1],
        ['script flush', 1, 0],
        ['eval return 0', 0, 1],
      ] as const) {
        await kept.check(['watch visits', '+OK']);
        await queue(call);
        await writer.ask('incr visits');
        // Only on Raft does a read on any node see every acknowledged write.
        if (engine === 'sentinel') await writer.check(['wait 2 0', 2]);
        await kept.check(['exec', null], [exists, [before]], ['watch visits', '+OK']);
        await queue(call);
        assert.ok(Array.isArray(await kept.ask('exec')));
        await kept.check([exists, [after]]);
      }
    },
  );

  test(
    `on ${engine}, a transfer unblocks and disconnects the clients that wait, but XREAD may then wait again`,
    options,
    async (t) => {
      const cluster = await start(t, { engine });
      const idle = await application(t, cluster);
      await idle.check(['xgroup create events g $ mkstream', '+OK']);
      const untilBlocked = (count: number) =>
        until(async () =>
          String(await idle.ask('info clients')).includes(`blocked_clients:${count}\r`),
        );
      const waits = [
        'brpop jobs 0',
        'blmove jobs active left left 100',
        'xreadgroup group g a block 0 streams events >',
        'xread block 0 streams events $',
        'wait 3 0',
      ];
      const consumers = await Array.fromAsync(waits, async (wait) => {
        const consumer = await application(t, cluster);
        consumer.send(wait, 'ping');
        return consumer;
      });
      await untilBlocked(waits.length);

      await cluster.transfer();
      for (const consumer of consumers) {
        await until(() => consumer.socket.destroyed);
        assert.equal(consumer.received, `${unblocked}\r\n`);
      }

      await cluster.waitForReady();
      const reader = await application(t, cluster);
      idle.send('xread block 0 streams events 0');
      await reader.ask('xadd events 1-1 a 1');
      assert.deepEqual(await idle.value(), [['events', [['1-1', ['a', '1']]]]]);
      await idle.check(['brpop jobs 0', /^-READONLY/]);
    },
  );

  test(`on ${engine}, keys expire during a hang, and the leader stays`, options, async (t) => {
    const cluster = await start(t, { engine });
    const kept = await application(t, cluster);
    await kept.check(['set lock a px 2000', '+OK'], ['set lease a ex 600', '+OK']);
    await cluster.waitForReady();
    const terms = () => cluster.status().nodes.map(({ term }) => term);
    const before = terms();

    await cluster.pause('all');
    kept.send('get lock', 'set lock b nx', 'ttl lease');
    // Longer than any election timeout of the preset.
    await sleep(2500);
    await cluster.resume('all');

    const [lock, taken, ttl] = await kept.values(3);
    assert.deepEqual([lock, taken, Number(ttl) < 599], [null, '+OK', true]);
    await cluster.waitForReady();
    assert.deepEqual(terms(), before);
  });
}

test('a single node forgets its scripts in a restart, but not its functions', async (t) => {
  const cluster = await start(t, { nodes: 1 });
  await (await application(t, cluster)).check(
    [script, 1],
    ["function load #!lua\tname=a\nredis.register_function('f',function()return(2)end)", 'a'],
  );
  await cluster.kill('all');
  await cluster.restart('all');
  await cluster.waitForReady();
  const client = await application(t, cluster);
  await client.check(
    [callOfScript, /^-NOSCRIPT/],
    ['fcall f 0', 2],
    [script, 1],
    [callOfScript, 1],
  );
});

test('after a failover back to a former leader, only the connections that stayed there have its scripts', async (t) => {
  const cluster = await start(t);
  const [first, kept] = [await cluster.leader(), await application(t, cluster)];
  await kept.check([script, 1]);
  await cluster.transfer();
  await cluster.waitForReady();
  await cluster.transfer(first);
  await cluster.waitForReady();
  await kept.check([callOfScript, 1]);
  await (await application(t, cluster)).check(
    [callOfScript, /^-NOSCRIPT/],
    [script, 1],
    [callOfScript, 1],
  );
});

test('without `keepConnections`, the clients of the primary port keep their scripts through a failover', async (t) => {
  const cluster = await start(t, { keepConnections: false });
  await (await application(t, cluster)).check([script, 1]);
  await cluster.transfer();
  await cluster.waitForReady();
  await (await application(t, cluster)).check([callOfScript, 1]);
});

test("BullMQ and ioredis's defineCommand recover from lost scripts and from UNBLOCKED", async (t) => {
  const cluster = await start(t);
  const connection = {
    port: Number(new URL(cluster.primaryUrl).port),
    host: '127.0.0.1',
    maxRetriesPerRequest: null,
    reconnectOnError: ({ message }: Error) => (message.includes('READONLY') ? 2 : false),
  } as const;
  const redis = endWithTest(
    t,
    new Redis(connection).on('error', () => {}),
  );
  redis.defineCommand('count', { numberOfKeys: 1, lua: "return redis.call('incr', KEYS[1])" });
  const count = () => (redis as Redis & { count(key: string): Promise<number> }).count('visits');
  const done = new Set<string>();
  const queue = new Queue('jobs', { connection }).on('error', () => {});
  atEnd(t, () => queue.close());
  const work = async ({ name }: { name: string }) => void done.add(name);
  const worker = new Worker('jobs', work, { connection, runRetryDelay: 50 }).on('error', () => {});
  atEnd(t, () => worker.close(true));

  const faults = [
    async () => {},
    () => cluster.transfer(),
    async () => (await cluster.leader()).kill().then(() => cluster.restart('all')),
    () => cluster.kill('all').then(() => cluster.restart('all')),
  ];
  for (const [round, fault] of faults.entries()) {
    await fault();
    await cluster.waitForReady();
    assert.equal(await count(), round + 1);
    await queue.add(`job${round}`, {});
    await until(async () => (await queue.getCompletedCount()) === round + 1);
    assert.ok(done.has(`job${round}`));
  }
});

test('a new connection is not closed while all nodes are paused, but goes to the frozen leader', async (t) => {
  const cluster = await start(t, { nodes: 1 });
  await cluster.pause('all');
  const waiting = await dial(t, cluster.primaryUrl);
  // By the time that a port without the option gives up on a later connection, this one has decided too.
  const other = await start(t, { nodes: 1, keepConnections: false });
  await other.pause('all');
  await once((await dial(t, other.primaryUrl)).socket, 'close');
  await cluster.resume('all');
  await waiting.check(['ping', '+PONG']);
});

test('the port that the options of client() name follows the leader, and refuses connections in an outage', async (t) => {
  const cluster = await start(t);
  const port = cluster.client({ lazyConnect: true }).options.port ?? 0;
  const client = await TestClient.connect(t, port);
  await client.ask('ping');
  await Promise.all([once(client.socket, 'close'), cluster.transfer()]);
  await cluster.kill('all');
  await assert.rejects(TestClient.connect(t, port), { code: 'ECONNREFUSED' });
  await cluster.reset();
  await (await TestClient.connect(t, port)).check(['incr visits', 1]);
});

test('each transfer without a target changes the leader', async (t) => {
  const cluster = await start(t);
  let leader = (await cluster.leader()).id;
  for (let round = 0; round < 10; round += 1) {
    const { nodes } = await cluster.transfer();
    assert.notDeepEqual(nodes, [leader]);
    leader = String(nodes);
  }
  assert.equal((await cluster.leader()).id, leader);
});

test('the preset of `up` reaches connectCluster, where it implies `consumer` for a pop but not for a script', async (t) => {
  atEnd(t, () => program.run('down', '--name', 'managed'));
  await program.run('up', '-d', '-p', '0', '--name', 'managed', '--preset', 'managed-redis');
  const cluster = await endWithTest(t, connectCluster({ name: 'managed' }));
  const consumer = await application(t, cluster);
  const producer = cluster.client();
  consumer.send('brpop jobs 0');
  await until(async () => (await producer.info('clients')).includes('blocked_clients:1'));
  const lostJob = cluster.loseNextReply({ command: 'brpop' });
  await producer.lpush('jobs', 'one');
  assert.deepEqual(await lostJob, ['brpop', 'jobs', '0']);

  const lostNull = cluster.loseNextReply({ command: 'eval' });
  await producer.eval('return nil', 0);
  assert.deepEqual(await lostNull, ['eval', 'return nil', '0']);

  const kept = await application(t, cluster);
  assert.equal((await program.run('transfer', '--name', 'managed')).code, 0);
  await kept.check(['set greeting bye', /^-READONLY/]);
  await Promise.all([once(kept.socket, 'close'), cluster.reset()]);
});

test('transfer and the other methods take a node in place of its id', async (t) => {
  const cluster = await start(t);
  const [n1, n2] = [cluster.node('n1'), cluster.node('n2')];
  assert.deepEqual(await cluster.transfer(n2), { nodes: ['n2'] });
  await cluster.partition([n1 as never]);
  assert.deepEqual(await cluster.kill(n1 as never), { nodes: ['n1'] });
});

for (const setting of ['config set replica-serve-stale-data no', 'acl setuser default -@read'])
  test(`on real Redis, a replica is promoted after "${setting}"`, { skip }, async (t) => {
    const cluster = await start(t, { engine: 'sentinel' });
    await cluster.waitForReady();
    for (const url of cluster.urls) await (await dial(t, url)).check([setting, '+OK']);
    const old = await cluster.leader();
    await old.kill();
    await cluster.waitForLeader({ not: old });
    await application(t, cluster);
  });
