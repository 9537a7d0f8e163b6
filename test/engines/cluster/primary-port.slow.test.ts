/** The port that follows the leader, and the replies that it can lose. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { type TestContext, test } from 'node:test';
import { Redis, type RedisOptions } from 'ioredis';
import { statusTable } from '../../../src/programs/cli/cluster/verbs/status-table.js';
import {
  type Cluster,
  type StartOptions,
  startCluster,
} from '../../../src/programs/library/index.js';
import { Authority } from '../../helpers/certificates.js';
import { endWithTest } from '../../helpers/resources.js';
import { steadyTiming } from '../../helpers/timing.js';
import { missing } from '../../helpers/tools.js';
import { skip } from '../sentinel/engine.js';

const start = (t: TestContext, options: StartOptions = {}) =>
  endWithTest(t, startCluster({ ...steadyTiming, primaryPort: 0, ...options }));

function application(
  t: TestContext,
  cluster: Cluster,
  options: Omit<RedisOptions, 'replyMapping'> = {},
) {
  return endWithTest(t, new Redis(cluster.primaryUrl, options)).on('error', () => {});
}

const noRetry = { retryStrategy: () => null };

for (const engine of ['raft', 'sentinel'] as const) {
  const options = { skip: engine === 'sentinel' && skip };

  test(
    `on ${engine}, each change of leader closes the connections, and new ones reach the next`,
    options,
    async (t) => {
      const cluster = await start(t, { engine });
      const redis = application(t, cluster);
      await redis.set('count', 0);
      for (const [at, fault] of (['kill', 'pause', 'isolate'] as const).entries()) {
        await cluster.waitForReady();
        const closed = new Promise((resolve) => redis.once('close', resolve));
        await cluster.during(cluster[fault]('leader'), async () => {
          await closed;
          assert.equal(await redis.incr('count'), at + 1, fault);
        });
      }
    },
  );

  test(`on ${engine}, a command whose reply is lost has taken effect`, options, async (t) => {
    const cluster = await start(t, { engine, nodes: 1 });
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
      cluster.loseNextReply();
      await assert.rejects(send(application(t, cluster, noRetry)), /connection.*close/i);
      assert.equal(await application(t, cluster, noRetry).get('count'), String(at + 1));
    }
    cluster.loseNextReply();
    cluster.loseNextReply();
    assert.equal(await application(t, cluster).incr('retried'), 3);
  });
}

test('without a leader, a connection waits for one, and is closed if none comes', async (t) => {
  const cluster = await start(t, { nodes: 1 });
  await cluster.kill('n1');
  const open = () => endWithTest(t, connect(cluster.status().primaryPort ?? 0, '127.0.0.1'));
  await once(open().resume(), 'close');
  const [[reply]] = await Promise.all([
    once(open().end('PING\r\n'), 'data'),
    cluster.restart('n1'),
  ]);
  assert.equal(String(reply), '+PONG\r\n');
});

test('a password and TLS pass through, and a reply can be lost', {
  skip: missing('openssl'),
}, async (t) => {
  const tls = await (await Authority.create(t)).identity('test');
  const cluster = await start(t, { nodes: 1, password: 'p@ss', tls });
  assert.match(cluster.primaryUrl, /^rediss:\/\/:p%40ss@127\.0\.0\.1:\d+$/);
  const redis = application(t, cluster, { tls: { ...tls, checkServerIdentity: () => undefined } });
  await redis.ping();
  cluster.loseNextReply();
  assert.equal(await redis.incr('count'), 2);
});

test('the port is shown when it is on, refused when it is taken, and freed at the end', async (t) => {
  const cluster = await start(t, { nodes: 1 });
  const { primaryPort = 0 } = cluster.status();
  assert.ok(
    statusTable(cluster.status()).includes(`primary port ${primaryPort} follows the leader`),
  );
  await assert.rejects(start(t, { nodes: 1, primaryPort }), /in use .* `primaryPort`/);
  await assert.rejects(start(t, { port: primaryPort, primaryPort }), /belongs to n1/);
  await cluster.close();
  assert.equal((await start(t, { nodes: 1, primaryPort })).primaryUrl, cluster.primaryUrl);
});

test('it is off by default, and says how to turn it on', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1 }));
  assert.ok(!('primaryPort' in cluster.status()));
  assert.throws(() => cluster.primaryUrl, /primaryPort: 0/);
  assert.throws(() => cluster.loseNextReply(), /primaryPort: 0/);
});
