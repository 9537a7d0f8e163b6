/**
 * Tests that `loseNextReply()` behaves the same through `client()` and `primaryUrl`, on both our Raft cluster and real
 * Redis with Sentinel.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis, type RedisOptions } from 'ioredis';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { skip } from '../../engines/sentinel/engine.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';
import { collectWarnings } from './warnings.ts';

const scope = fileScope();
const noRetry = { retryStrategy: () => null };
const closed = /connection.*close/i;
const increment = "return redis.call('INCR', KEYS[1])";

const ways = [
  { engine: 'raft', way: 'primaryUrl', primaryPort: 0 },
  { engine: 'raft', way: 'client()' },
  { engine: 'sentinel', way: 'primaryUrl', primaryPort: 0 },
  { engine: 'sentinel', way: 'client()' },
] as const;

type Open = (options?: RedisOptions) => Redis;

const clusters = new Map<object, Promise<Cluster>>();

/**
 * Runs a test once for each engine (Raft or Redis Sentinel) and each way to connect (`client()` or `primaryUrl`). Tests
 * of the same combination share a cluster.
 */
function check(
  title: string,
  run: (open: Open, cluster: Cluster, warnings: readonly string[]) => Promise<void>,
): void {
  for (const each of ways) {
    const { way, ...options } = each;
    const isSkipped = options.engine === 'sentinel' && skip;
    test(`${title} (${way}, ${options.engine} engine)`, { skip: isSkipped }, async (t) => {
      const starting =
        clusters.get(each) ?? endWithTest(scope, startCluster({ nodes: 1, ...options }));
      clusters.set(each, starting);
      const cluster = await starting;
      await cluster.reset();
      const create = (given: RedisOptions) =>
        way === 'client()'
          ? cluster.client(given)
          : endWithTest(t, new Redis(cluster.primaryUrl, given as object));
      await run(
        (given = {}) => endWithTest(t, create(given)).on('error', () => {}),
        cluster,
        collectWarnings(t),
      );
    });
  }
}

check(
  'each loseNextReply() call drops one reply after its command or transaction was applied',
  async (open, cluster) => {
    const sends = [
      (redis: Redis) => redis.incr('count'),
      (redis: Redis) => redis.multi().set('large', 'x'.repeat(500_000)).incr('count').exec(),
      async (redis: Redis) => {
        await redis.watch('count');
        await redis.multi({ pipeline: false });
        await redis.incr('count');
        await redis.exec();
      },
    ];
    for (const [at, send] of sends.entries()) {
      const redis = open(noRetry);
      cluster.loseNextReply();
      await assert.rejects(send(redis), closed);
      assert.equal(await open().get('count'), String(at + 1));
    }
    cluster.loseNextReply();
    cluster.loseNextReply();
    assert.equal(await open().incr('retried'), 3);
  },
);

check(
  'loseNextReply({ command, key }) skips other commands, and resolves with the matching one',
  async (open, cluster) => {
    const redis = open({ keyPrefix: 'café:' });
    const lost = cluster.loseNextReply({ command: ['INCRBY', 'decr'], key: 'café:a' });
    assert.deepEqual([await redis.incr('a'), await redis.incrby('b', 5)], [1, 5]);
    assert.equal(await redis.incrby('a', 10), 21);
    assert.deepEqual(await lost, ['incrby', 'café:a', '10']);
  },
);

check(
  "loseNextReply({ key }) matches an EVAL on that key, but not a command that has the key's name as a value",
  async (open, cluster) => {
    const redis = open();
    const lost = cluster.loseNextReply({ key: 'count' });
    assert.equal(await redis.rpush('list', 'count'), 1);
    assert.equal(await redis.eval(increment, 1, 'count'), 2);
    assert.deepEqual(await lost, ['eval', increment, '1', 'count']);
  },
);

check('loseNextReply() skips failed commands and aborted transactions', async (open, cluster) => {
  const [redis, other] = [open(), open()];
  await redis.set('text', 'a');
  await redis.watch('count');
  await other.set('count', 0);
  const lost = cluster.loseNextReply();
  assert.equal(await redis.multi().incr('count').exec(), null);
  await assert.rejects(redis.evalsha('0'.repeat(40), 1, 'count'), /NOSCRIPT/);
  await assert.rejects(redis.incr('text'), /not an integer/);
  assert.match(String(await redis.multi().incr('text').exec()), /not an integer/);
  assert.equal(await redis.incr('count'), 2);
  assert.deepEqual(await lost, ['incr', 'count']);
});

check(
  'losing one reply in a transaction or pipeline makes the client resend the whole batch',
  async (open, cluster) => {
    const redis = open();
    for (const [at, batch] of (['multi', 'pipeline'] as const).entries()) {
      const lost = cluster.loseNextReply({ command: 'rpush' });
      await redis[batch]().set('a', 1).rpush('list', 'x').incr('count').exec();
      assert.deepEqual(await lost, ['rpush', 'list', 'x']);
      assert.equal(await redis.llen('list'), 2 * (at + 1));
      assert.equal(await redis.get('count'), String(2 * (at + 1)));
    }
  },
);

check('a long pipeline is applied completely when its reply is lost', async (open, cluster) => {
  const redis = open(noRetry);
  await redis.ping();
  const pipeline = redis.pipeline();
  for (let at = 0; at < 2000; at += 1) pipeline.rpush('list', 'x'.repeat(2000));
  const lost = cluster.loseNextReply({ command: 'rpush' });
  await Promise.all([pipeline.exec(), lost]);
  assert.equal(await open().llen('list'), 2000);
});

check(
  'while loseNextReply() waits for a blocked BLPOP, earlier replies are still delivered',
  async (open, cluster) => {
    const redis = open();
    await redis.ping();
    const lost = cluster.loseNextReply({ command: 'blpop' });
    const [set, popped] = [redis.set('a', 1), redis.blpop('jobs', 0)];
    assert.equal(await set, 'OK');
    await open().rpush('jobs', 'lost', 'kept');
    assert.deepEqual(await Promise.all([lost, popped]), [
      ['blpop', 'jobs', '0'],
      ['jobs', 'kept'],
    ]);
  },
);

for (const protocol of [2, 3] as const) {
  check(
    `in RESP${protocol}, loseNextReply() does not mistake pub/sub messages for replies`,
    async (open, cluster) => {
      const [redis, other] = [open({ protocol }), open()];
      await redis.subscribe('a', 'b');
      await other.publish('a', 'news');
      await redis.unsubscribe('a', 'b');
      await redis.info();
      const lost = cluster.loseNextReply({ command: 'incr' });
      assert.equal(await redis.incr('count'), 2);
      assert.deepEqual(await lost, ['incr', 'count']);
    },
  );
}

/** Each blocking command on the key `jobs`, with `TIME` for its timeout in seconds and `MS` for one in milliseconds. */
const consumers = {
  'rpush jobs a': [
    ...['blpop jobs TIME', 'brpop jobs TIME', 'brpoplpush jobs taken TIME'],
    ...['blmove jobs taken left left TIME', 'blmpop TIME 1 jobs left'],
  ],
  'zadd jobs 1 a': ['bzpopmin jobs TIME', 'bzpopmax jobs TIME', 'bzmpop TIME 1 jobs min'],
  'xadd jobs * a 1': [
    'xread block MS streams jobs $',
    'xreadgroup group g c block MS streams jobs >',
  ],
};

function send(redis: Redis, line: string, seconds = 0): Promise<unknown> {
  const filled = line.replace('TIME', String(seconds)).replace('MS', String(seconds * 1000));
  const [name = '', ...args] = filled.split(' ');
  return redis.call(name, ...args);
}

async function untilBlocked(redis: Redis): Promise<void> {
  await until(async () => /blocked_clients:1/.test(await redis.info('clients')));
}

for (const protocol of [2, 3] as const)
  check(
    `in RESP${protocol}, a fault with \`consumer\` hits a blocking command that already waits, and none that ends empty`,
    async (open, cluster) => {
      const producer = open();
      for (const [produce, lines] of Object.entries(consumers))
        for (const line of lines) {
          const [command = ''] = line.split(' ');
          await producer.del('jobs');
          if (command.startsWith('x')) await send(producer, 'xgroup create jobs g $ mkstream');
          const [waiting, other] = [open({ protocol, ...noRetry }), open({ protocol, ...noRetry })];
          const failed = assert.rejects(send(waiting, line), closed, line);
          await untilBlocked(producer);
          const lost = cluster.loseNextReply({ command, key: 'jobs', consumer: true });
          assert.equal(await send(other, line, 0.01), null, line);
          if (command === 'xreadgroup') await send(other, line.replace('>', '0'));
          if (command === 'brpop') await other.multi().brpop('jobs', 0).set('a', 1).exec();
          await send(producer, produce);
          await failed;
          assert.equal((await lost)[0], command);
        }
    },
  );

check(
  'a fault without `consumer` hits a named command that ends empty, and warns',
  async (open, cluster, warnings) => {
    const redis = open();
    await send(redis, 'xgroup create s g $ mkstream');
    const lines = ['brpop q 0.01', 'xread streams s 0', 'xreadgroup group g me streams s >'];
    for (const line of lines) {
      const [command = ''] = line.split(' ');
      const lost = cluster.loseNextReply({ command });
      await assert.rejects(send(open(noRetry), line), closed);
      assert.equal((await lost).join(' '), line);
    }
    await until(() => warnings.length === lines.length);
    for (const text of warnings) assert.match(text, /found no item.*consumer: true/);
  },
);

check(
  'a fault without `consumer` passes over a named command that already waits, and warns',
  async (open, cluster, warnings) => {
    const [consumer, producer] = [open(), open()];
    const first = consumer.brpop('jobs', 0);
    await untilBlocked(producer);
    const lost = cluster.loseNextReply({ command: 'brpop' });
    await producer.lpush('jobs', 'a', 'b', 'c');
    assert.deepEqual(await first, ['jobs', 'a']);
    assert.deepEqual(await consumer.brpop('jobs', 0), ['jobs', 'c']);
    await lost;
    await until(() => /already waiting.*consumer: true/.test(String(warnings)));
  },
);

check(
  'a fault without `command` passes over a BRPOP that already waits',
  async (open, cluster, warnings) => {
    const [consumer, producer] = [open(noRetry), open()];
    const popped = consumer.brpop('jobs', 'other', 0);
    await untilBlocked(producer);
    const lost = cluster.loseNextReply({ key: 'other' });
    await producer.rpush('jobs', 'a');
    assert.deepEqual(await popped, ['jobs', 'a']);
    await assert.rejects(consumer.brpop('other', 0.01), closed);
    assert.deepEqual(await lost, ['brpop', 'other', '0.01']);
    await until(() => warnings.some((text) => /hit brpop, which found no item/.test(text)));
  },
);

check(
  'loseNextReply() warns when it hits a command that did nothing, or a read that it does not name',
  async (open, cluster, warnings) => {
    const redis = open();
    await redis.set('lock', 'taken');
    const harmless = ['set lock b nx', 'setnx lock b', 'rpop jobs', 'zpopmin ranks'];
    for (const line of [
      ...harmless,
      'set free a nx',
      'set new a get',
      'eval return 0',
      'get lock',
    ]) {
      const [command = ''] = line.split(' ');
      await Promise.all([cluster.loseNextReply({ command }), send(redis, line)]);
    }
    await Promise.all([cluster.loseNextReply({ key: 'lock' }), redis.exists('lock')]);
    await until(() => warnings.length > harmless.length);
    assert.deepEqual(
      warnings.map((text) => /hit (\w+, which \w+)/.exec(text)?.[1]),
      [...harmless.map((line) => `${line.split(' ')[0]}, which found`), 'exists, which only'],
    );
  },
);

check(
  'loseNextReply() warns of each command name that the cluster does not know',
  async (open, cluster, warnings) => {
    const lost = cluster.loseNextReply({ command: ['Subscribe', 'incrr', 'client|list', 'incr'] });
    await until(() => warnings.length > 1);
    assert.deepEqual(
      warnings.map((text) => /can never hit "(.*)"/.exec(text)?.[1]),
      ['incrr', 'client|list'],
    );
    await Promise.all([open().incr('count'), lost]);
    cluster.loseNextReply({ command: 'multi' });
    await until(() => /can never hit multi.*name 'exec'/.test(String(warnings)));
  },
);

check(
  'reset() cancels a pending loseNextReply(), whose promise rejects',
  async (open, cluster, warnings) => {
    const redis = open();
    cluster.loseNextReply();
    const lost = cluster.loseNextReply({ command: 'incr', key: 'a' });
    await cluster.reset();
    await assert.rejects(lost, /no incr on the key "a" took effect before the cluster was reset/);
    assert.equal(await redis.incr('a'), 1);
    assert.equal(
      warnings.filter((text) => /at .*lost-reply.* lost no reply before/.test(text)).length,
      2,
    );
  },
);

test('a fault without `command` warns when it hits client() instead of a client of primaryUrl', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1, primaryPort: 0 }));
  const [own, application] = [cluster.client(), endWithTest(t, new Redis(cluster.primaryUrl))];
  const warnings = collectWarnings(t);
  await Promise.all([cluster.loseNextReply({}), application.incr('balance')]);
  await Promise.all([cluster.loseNextReply({ command: 'incr' }), own.incr('balance')]);
  await Promise.all([cluster.loseNextReply({}), own.get('balance')]);
  await Promise.all([cluster.loseNextReply({ key: 'balance' }), own.strlen('balance')]);
  await until(() => warnings.length >= 2);
  assert.deepEqual(
    warnings.map((text) => /hit (\w+) from cluster\.client\(\).*\{ command: /.exec(text)?.[1]),
    ['get', 'strlen'],
  );
});

test('loseNextReply() drops only one reply when two clients send commands concurrently', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1, primaryPort: 0 }));
  const clients = [cluster.client(), endWithTest(t, new Redis(cluster.primaryUrl))];
  for (let round = 1; round <= 5; round += 1) {
    cluster.loseNextReply();
    await Promise.all(clients.map((client) => client.incr('count')));
    assert.equal(await clients[0]?.get('count'), String(3 * round));
  }
});

test('loseNextReply() throws on invalid options, and its promise rejects if the cluster closes first', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1, primaryPort: 0 }));
  for (const [aim, message] of [
    [{ comand: 'incr' }, /no option comand; the nearest is command/],
    [{ command: 'incr a' }, /it must be a command's name/],
    [{ command: [] }, /it must be a command's name/],
    [{ consumer: true }, /consumer needs command/],
    [{ command: 'rpop', consumer: 1 }, /it must be true or false/],
    [{ key: 1 }, /key is 1; it must be a string/],
    ['incr', /it must be an object/],
  ] as const)
    assert.throws(() => cluster.loseNextReply(aim as never), message);
  const lost = cluster.loseNextReply();
  await cluster.close();
  await assert.rejects(lost, { code: 'LETO_CLUSTER_GONE' });
});

test('loseNextReply() checks the names of writes without a COMMAND that MONITOR would show', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1 }));
  const redis = cluster.client().on('error', () => {});
  const direct = endWithTest(t, new Redis(cluster.node('n1').url));
  const monitor = endWithTest(t, await direct.monitor());
  const seen: string[] = [];
  monitor.on('monitor', (_time, [name]) => seen.push(name.toLowerCase()));
  await Promise.all([
    cluster.loseNextReply({ command: ['incr', 'exec', 'publish'] }),
    redis.incr('count'),
  ]);
  await redis.echo('end');
  await until(() => seen.includes('echo'));
  assert.ok(seen.includes('incr') && !seen.includes('command'), seen.join(' '));
});
