/** Tests that `cluster.client()` never applies a write twice, and that it seldom has to fail for that. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { followerModes } from '../../../src/core/control/index.ts';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { clientSessionsMax } from '../../../src/programs/library/write-sessions.ts';
import { skip, start as startRedis } from '../../engines/sentinel/engine.ts';
import { fc } from '../../helpers/fast-check.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { useIoredis5 } from './client-version.ts';

type Replies = [Error | null, unknown][] | null;

const item = (replies: Promise<Replies>, at = 0) =>
  replies.then((all) => {
    const [error, value] = all?.[at] ?? assert.fail('the transaction was aborted');
    if (error) throw error;
    return value;
  });
const script = "return redis.call('incr', KEYS[1])";

/** Each form raises some counters whose names begin with `key` from 0 to 1, and returns their replies by name. */
const forms = {
  command: (client, key) => ({ [key]: client.incr(key) }),
  pipeline: (client, key) => pipelineOf(client, key, 3),
  'long pipeline': (client, key) => pipelineOf(client, key, 2 * clientSessionsMax),
  transaction: (client, key) => ({ [key]: item(client.multi().incr(key).get(key).exec()) }),
  'transaction without a pipeline': (client, key) => {
    const queued = [client.multi({ pipeline: false }), client.incr(key)];
    return { [key]: item(Promise.allSettled([...queued, client.exec()]).then(lastOf)) };
  },
  'transaction that publishes': (client, key) => ({
    [key]: item(client.multi().incr(key).publish('news', key).exec()),
  }),
  script: (client, key) => ({ [key]: client.eval(script, 1, key) }),
  'defined script': (client, key) => ({ [key]: (client as Redis & Defined).raise(key) }),
  'blocking pop': (client, key) => {
    client.rpush(`items:${key}`, 'first', 'second').catch(() => {});
    // Each run moves one item, so the length of the second list is the counter.
    const moved = client.blmove(`items:${key}`, `list:${key}`, 'LEFT', 'LEFT', 0.01);
    return { [`list:${key}`]: moved.then((value) => ['first', 'second'].indexOf(value ?? '') + 1) };
  },
  publish: (client, key) => {
    client.publish('news', key).catch(() => {});
    return {};
  },
  'own session': (client, key) => {
    client.call('raft', 'session', key, 1).catch(() => {});
    return { [key]: client.incr(key) };
  },
} satisfies Record<string, (client: Redis, key: string) => Record<string, Promise<unknown>>>;

interface Defined {
  raise(key: string): Promise<number>;
}

function pipelineOf(client: Redis, key: string, length: number) {
  const keys = Array.from({ length }, (_, at) => `${key}:${at}`);
  const replies = client.pipeline(keys.map((each) => ['incr', each])).exec();
  return Object.fromEntries(keys.map((each, at) => [each, item(replies, at)]));
}

function lastOf(results: PromiseSettledResult<unknown>[]): Replies {
  const last = results.at(-1);
  if (last?.status !== 'fulfilled') throw last?.reason;
  return last.value as Replies;
}

const untilReplaced = (verb: 'kill' | 'pause' | 'isolate') => (cluster: Cluster, leader: string) =>
  cluster.during(cluster[verb](leader), () => cluster.waitForLeader({ not: leader }));

const faults = {
  kill: untilReplaced('kill'),
  pause: untilReplaced('pause'),
  isolate: untilReplaced('isolate'),
  transfer: (cluster, leader) => cluster.transfer(leader === 'n1' ? 'n2' : 'n1').catch(String),
  'kill of all': (cluster) => cluster.kill('all').then(() => cluster.restart('all')),
  'lost replies': async (cluster) => {
    for (const command of ['incr', 'exec', 'eval', 'blmove', 'publish'])
      await cluster.loseNextReply({ command });
  },
} satisfies Record<string, (cluster: Cluster, leader: string) => Promise<unknown>>;

const setUps = [
  ...followerModes.map((follower) => ({ engine: 'raft', follower }) as const),
  { engine: 'sentinel', follower: undefined } as const,
];

const plans = await fc.sample(
  fc.record({
    order: fc.shuffledSubarray(Object.entries(faults), { minLength: Object.keys(faults).length }),
    sends: fc.iterator(fc.tuple(fc.constantFrom(...Object.entries(forms)), fc.nat(8)), {
      minLength: Number.POSITIVE_INFINITY,
    }),
  }),
  { numRuns: setUps.length },
);

/** Beyond this many forms without an answer, the sender waits, so that an outage does not pile them up. */
const pendingMax = 12;

/** Sends until `fault` is over, and returns each counter's reply or error. */
async function sendDuring(
  client: Redis,
  sends: (typeof plans)[0]['sends'],
  name: string,
  fault: Promise<unknown>,
) {
  let [isOver, pending] = [false, 0];
  const ended = fault.finally(() => (isOver = true));
  const results = [];
  for (let n = 0; !isOver; n += 1) {
    const [[form, send], pauseMs] = sends.next().value ?? assert.fail('the plan has ended');
    const replies = Object.entries<Promise<unknown>>(send(client, `${name}:${form}:${n}`)).map(
      async ([key, reply]) => ({
        key,
        reply: await reply.then(Number, ({ message }: Error) => message),
      }),
    );
    pending += 1;
    results.push(Promise.all(replies).finally(() => (pending -= 1)));
    if (pauseMs > 0) await sleep(pauseMs);
    while (pending > pendingMax && !isOver) await sleep(5);
  }
  await ended;
  return (await Promise.all(results)).flat();
}

for (const [at, { order, sends }] of plans.entries()) {
  const { engine, follower } = setUps[at] ?? assert.fail();
  const [version, isResending] = [6 - (at % 2), at % 3 === 1];
  const title = `${engine}, ioredis ${version}${follower ? `, follower mode ${follower}` : ''}${isResending ? ', reconnectOnError' : ''}`;
  test(`each counter agrees with its reply while faults are injected (${title})`, {
    skip: engine === 'sentinel' && skip,
  }, async (t) => {
    if (version === 5) useIoredis5(t);
    const cluster = await (follower
      ? endWithTest(t, startCluster({ ...steadyTiming, follower }))
      : startRedis(t));
    const scripts = { raise: { lua: script, numberOfKeys: 1 } };
    // Real Redis would refuse a user's RAFT SESSION forever.
    const reconnectOnError = ({ message }: Error) => !/unknown command/.test(message) && 2;
    const client = cluster.client({ scripts, ...(isResending && { reconnectOnError }) });
    const heard: string[] = [];
    const subscriber = cluster.client().on('message', (_, text) => heard.push(text));
    await subscriber.subscribe('news');

    for (const [name, fault] of order) {
      const { id } = await cluster.leader();
      const done = sleep(30)
        .then((): Promise<unknown> => fault(cluster, id))
        .then(() => cluster.waitForReady());
      const results = await sendDuring(client, sends, name, done);
      const counts = await Promise.all(
        results.map(({ key }) => (key.startsWith('list:') ? client.llen(key) : client.get(key))),
      );
      const wrong = results
        .map((result, index) => ({ ...result, count: Number(counts[index]) }))
        .filter(({ reply, count }) => {
          if (typeof reply === 'string') return !reply.startsWith('UNCERTAIN') || count > 1;
          // Real Redis may lose a write that it has acknowledged.
          return reply > 1 || (engine === 'raft' ? count !== reply : count > reply);
        });
      assert.deepEqual(wrong, []);
    }
    await subscriber.ping();
    await client.publish('news', 'last');
    await until(() => heard.includes('last'));
    assert.deepEqual(
      heard.filter((text, index) => heard.indexOf(text) !== index),
      [],
    );
  });
}

const startRaft = (t: TestContext, nodes = 3) =>
  endWithTest(t, startCluster({ ...steadyTiming, nodes }));

for (const engine of ['raft', 'sentinel'] as const)
  test(`on ${engine}, a write that follows a fault succeeds, although its connection has not closed yet`, {
    skip: engine === 'sentinel' && skip,
  }, async (t) => {
    const cluster = await (engine === 'raft' ? startRaft(t) : startRedis(t));
    const client = cluster.client();
    const steps = {
      kill: () => cluster.kill('leader'),
      pause: () => cluster.pause('leader'),
      transfer: async () => cluster.transfer((await cluster.leader()).id === 'n1' ? 'n2' : 'n1'),
      outage: () => cluster.kill('all').then(() => cluster.restart('all')),
    };
    for (const [name, step] of Object.entries(steps)) {
      await step();
      assert.deepEqual(
        await Promise.all([client.publish('news', name), client.incr(name)]),
        [0, 1],
      );
      await cluster.reset();
      assert.equal(await client.incr(name), 1);
    }
  });

test('a write that the followers have stored before the leader is killed gets its first reply', async (t) => {
  const cluster = await endWithTest(
    t,
    startCluster({ ...steadyTiming, electionTimeoutMs: [3000, 4000] }),
  );
  const client = cluster.client();
  await client.set('orders', 0);
  await cluster.waitForReady();
  const leader = await cluster.leader();
  const followers = ['n1', 'n2', 'n3'].filter((id) => id !== leader.id);
  for (const id of followers) await cluster.link(id, leader.id, { delayMs: 2000, oneWay: true });
  const before = leader.status().lastLogIndex ?? 0;
  const reply = client.incr('orders');
  await until(() =>
    followers.every((id) => (cluster.node(id).status().lastLogIndex ?? 0) > before),
  );
  await leader.kill();
  await cluster.heal();
  assert.deepEqual([await reply, await client.get('orders')], [1, '1']);
});

test('on Raft, a lost reply is invisible to the caller, also after a reset, and the log shows no session', async (t) => {
  const cluster = await startRaft(t, 1);
  const client = cluster.client({ scripts: { raise: { lua: script, numberOfKeys: 1 } } });
  const commands = {
    command: 'incr',
    pipeline: 'incr',
    transaction: 'exec',
    'transaction without a pipeline': 'exec',
    script: 'eval',
    'defined script': 'eval',
    'blocking pop': 'blmove',
    'own session': 'incr',
  } as const;
  for (const [form, command] of Object.entries(commands)) {
    const lost = cluster.loseNextReply({ command });
    const replies = Object.entries(forms[form as keyof typeof commands](client, form));
    await lost;
    for (const [key, reply] of replies) {
      assert.equal(await reply, 1, key);
      assert.equal(Number(await (key.startsWith('list:') ? client.llen(key) : client.get(key))), 1);
    }
    await cluster.reset();
  }
  await client.set('a', 'b');
  assert.deepEqual(await client.multi().get('a').exec(), [[null, 'b']]);
  const log = JSON.stringify(await client.call('raft', 'log'));
  assert.match(log, /"set a b"/i);
  assert.doesNotMatch(log, /library/);
});

test('a user who may not use RAFT can write, and gets UNCERTAIN for a lost reply', async (t) => {
  const cluster = await startRaft(t, 1);
  const [own, byHand] = [cluster.client(), cluster.client()];
  await own.call('acl', 'setuser', 'shop', 'on', '>secret', '~*', '+@all', '-raft');
  await byHand.auth('shop', 'secret');
  await byHand.set('a', 'b');
  assert.equal(await byHand.acl('WHOAMI'), 'shop');
  await own.call('acl', 'setuser', 'default', '-raft');
  for (const client of [own, cluster.client({ username: 'shop', password: 'secret' })]) {
    await Promise.all([client.del('count'), client.multi().incr('count').exec()]);
    const lost = cluster.loseNextReply({ command: 'incr' });
    await assert.rejects(client.incr('count'), /^Error: UNCERTAIN/);
    await lost;
    assert.equal(await client.get('count'), '2');
  }
});

test('a blocked client that its user disconnects gets the error that libraries expect', async (t) => {
  const cluster = await startRaft(t, 1);
  const client = cluster.client();
  // After a login by hand, the pop has no session, and so would otherwise be uncertain.
  await client.auth('default', 'any');
  const popped = client.blpop('nothing', 0);
  client.disconnect();
  await assert.rejects(popped, /Connection is closed/);
});
