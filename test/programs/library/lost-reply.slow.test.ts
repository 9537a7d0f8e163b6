/**
 * Tests that `loseNextReply()` behaves the same through `primaryUrl` and an endpoint, on both our Raft cluster and real
 * Redis with Sentinel.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis, type RedisOptions } from 'ioredis';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { skip } from '../../engines/sentinel/engine.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';

const scope = fileScope();
const noRetry = { retryStrategy: () => null };
const missed = (message: RegExp) => ({ code: 'LETO_FAULT_MISSED', message });
const closed = /connection.*close/i;
const increment = "return redis.call('INCR', KEYS[1])";

const ways = [
  { engine: 'raft', way: 'primaryUrl' },
  { engine: 'raft', way: 'endpoint' },
  { engine: 'sentinel', way: 'primaryUrl' },
  { engine: 'sentinel', way: 'endpoint' },
] as const;

type Open = (options?: RedisOptions) => Redis;

const clusters = new Map<object, Promise<Cluster>>();

/**
 * Runs a test once for each engine (Raft or Redis Sentinel) and each way to connect (`primaryUrl` or an endpoint). Tests
 * of the same combination share a cluster.
 */
function check(
  title: string,
  run: (open: Open, cluster: Pick<Cluster, 'loseNextReply' | 'reset'>) => Promise<void>,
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
      const endpoint = way === 'endpoint' ? await cluster.endpoint() : null;
      const url = endpoint?.url ?? cluster.primaryUrl;
      await run(
        (given = {}) => endWithTest(t, new Redis(url, given as object)).on('error', () => {}),
        {
          loseNextReply: (aim) => (endpoint ?? cluster).loseNextReply(aim),
          reset: () => cluster.reset(),
        },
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
  'with `consumer: false`, a fault that hits a named command that ends empty has missed',
  async (open, cluster) => {
    const redis = open();
    await send(redis, 'xgroup create s g $ mkstream');
    for (const line of ['brpop q 0.01', 'xread streams s 0', 'xreadgroup group g me streams s >']) {
      const [command = ''] = line.split(' ');
      const lost = cluster.loseNextReply({ command, consumer: false });
      await assert.rejects(send(open(noRetry), line), closed);
      await assert.rejects(lost, missed(/found no item.*consumer: true/));
    }
  },
);

check(
  'with `consumer: false`, a fault that passes over a named command that already waits has missed',
  async (open, cluster) => {
    const [consumer, producer] = [open(), open()];
    const first = consumer.brpop('jobs', 0);
    await untilBlocked(producer);
    const lost = cluster.loseNextReply({ command: 'brpop', consumer: false });
    await producer.lpush('jobs', 'a', 'b', 'c');
    assert.deepEqual(await first, ['jobs', 'a']);
    assert.deepEqual(await consumer.brpop('jobs', 0), ['jobs', 'c']);
    await assert.rejects(lost, missed(/already waiting.*consumer: true/));
  },
);

check('a fault without `command` passes over a BRPOP that already waits', async (open, cluster) => {
  const [consumer, producer] = [open(noRetry), open()];
  const popped = consumer.brpop('jobs', 'other', 0);
  await untilBlocked(producer);
  const lost = cluster.loseNextReply({ key: 'other' });
  await producer.rpush('jobs', 'a');
  assert.deepEqual(await popped, ['jobs', 'a']);
  await assert.rejects(consumer.brpop('other', 0.01), closed);
  await assert.rejects(lost, missed(/hit brpop, which found no item/));
});

check(
  'a fault has missed if it hits a command that did nothing, or a read that it does not name',
  async (open, cluster) => {
    const redis = open();
    await redis.set('lock', 'taken');
    const lose = (line: string) =>
      Promise.all([
        cluster.loseNextReply({ command: line.split(' ', 1), consumer: false }),
        send(redis, line),
      ]);
    for (const line of ['set lock b nx', 'setnx lock b', 'rpop jobs', 'zpopmin ranks']) {
      await assert.rejects(lose(line), missed(/which found no item or changed nothing/));
      await redis.ping();
    }
    for (const line of ['set free a nx', 'set new a get', 'eval return 0', 'get lock'])
      await lose(line);
    const lost = cluster.loseNextReply({ key: 'lock' });
    await redis.exists('lock');
    await assert.rejects(lost, missed(/hit exists, which only reads/));
  },
);

check('a fault with a name that it can never hit rejects at once', async (_, cluster) => {
  for (const [command, message] of [
    [['Subscribe', 'incrr', 'incr'], /can never hit "incrr"/],
    ['client|list', /can never hit "client\|list"/],
    ['multi', /can never hit multi.*name 'exec'/],
  ] as const)
    await assert.rejects(cluster.loseNextReply({ command }), missed(message));
});

check(
  'reset() fails once for a miss that the test has not seen, and still resets',
  async (open, cluster) => {
    const redis = open();
    const scenes = {
      'can never hit "incby"': () => void cluster.loseNextReply({ command: 'incby' }),
      'hit get, which only reads': () => void cluster.loseNextReply(),
      'no incr on the key "b" took effect before the cluster was reset': () =>
        void cluster.loseNextReply({ command: 'incr', key: 'b' }).catch(() => {}),
    };
    for (const [problem, arm] of Object.entries(scenes)) {
      arm();
      assert.deepEqual([await redis.get('a'), await redis.incr('a')], [null, 1]);
      await assert.rejects(cluster.reset(), missed(new RegExp(`at .*lost-reply.* ${problem}`)));
    }
    await cluster.reset();
  },
);

test('a fault without `command` has missed when it hits client(), and each fault hits only one client', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1 }));
  const own = cluster.client();
  await Promise.all([cluster.loseNextReply({ command: 'get' }), own.get('balance')]);
  for (const aim of [{}, { key: 'balance' }]) {
    const lost = cluster.loseNextReply(aim);
    await own.get('balance');
    await assert.rejects(lost, missed(/hit get from cluster\.client\(\).*\{ command: /));
  }
  const urls = [cluster.primaryUrl, (await cluster.endpoint()).url];
  const clients = urls.map((url) => endWithTest(t, new Redis(url)));
  for (let round = 1; round <= 5; round += 1) {
    cluster.loseNextReply();
    await Promise.all(clients.map((client) => client.incr('count')));
    assert.equal(await own.get('count'), String(3 * round));
  }
});

test('loseNextReply() throws on invalid options, and close() fails if no reply was lost', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1 }));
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
  await assert.rejects(cluster.close(), missed(/before the cluster was closed/));
  await assert.rejects(lost, missed(/before the cluster was closed/));
  await assert.rejects(cluster.kill('n1'), { code: 'LETO_CLUSTER_GONE' });
});

test('loseNextReply() checks the names of writes without a COMMAND that MONITOR would show', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1 }));
  const redis = endWithTest(t, new Redis(cluster.primaryUrl));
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
