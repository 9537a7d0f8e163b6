/** Tests the cluster's primary port, a single client port that always forwards to the current leader. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { type TestContext, test } from 'node:test';
import { Redis, type RedisOptions } from 'ioredis';
import { statusTable } from '../../../src/programs/cli/cluster/verbs/status-table.ts';
import {
  type Cluster,
  type StartOptions,
  startCluster,
} from '../../../src/programs/library/index.ts';
import { Authority } from '../../helpers/certificates.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { missing } from '../../helpers/tools.ts';
import { skip } from '../sentinel/engine.ts';

const start = (t: TestContext, options: StartOptions = {}) =>
  endWithTest(t, startCluster({ keepConnections: false, ...options }));

function application(
  t: TestContext,
  cluster: Cluster,
  options: Omit<RedisOptions, 'replyMapping'> = {},
) {
  return endWithTest(t, new Redis(cluster.primaryUrl, options)).on('error', () => {});
}

const open = (t: TestContext, cluster: Cluster) =>
  endWithTest(t, connect(cluster.status().primaryPort ?? 0, '127.0.0.1'));

for (const engine of ['raft', 'sentinel'] as const) {
  const options = { skip: engine === 'sentinel' && skip };

  test(
    `the proxy to a ${engine} cluster's leader disconnects clients on failover, so they reconnect to the new leader`,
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

  test(
    `the proxy to a ${engine} cluster's leader refuses connections while no node is running`,
    options,
    async (t) => {
      const cluster = await start(t, { engine });
      const { primaryUrl } = cluster;
      for (const round of [1, 2]) {
        await cluster.kill('all');
        await assert.rejects(once(open(t, cluster), 'connect'), { code: 'ECONNREFUSED' });
        await cluster.restart('all');
        assert.equal(cluster.primaryUrl, primaryUrl);
        await once(open(t, cluster), 'connect');
        assert.equal(await application(t, cluster).set('round', round), 'OK');
      }
    },
  );

  test(
    `the proxy to a ${engine} cluster's leader switches to a new leader even while the main thread is blocked`,
    options,
    async (t) => {
      const cluster = await start(t, { engine });
      const seed = `const socket = require('node:net').connect(${cluster.status().primaryPort}, '127.0.0.1');
      socket.on('data', (reply) => { process.stdout.write(reply); socket.destroy(); }).write('SET a 1\\r\\n');`;
      const runSeed = () => spawnSync(process.execPath, ['-e', seed], { encoding: 'utf8' }).stdout;
      // Try up to four times: the port closes a connection if it finds no leader in time, and an election may take
      // longer than that.
      const untilAnswered = () => runSeed() || runSeed() || runSeed() || runSeed();
      assert.equal(runSeed(), '+OK\r\n');
      await cluster.kill('leader');
      assert.equal(untilAnswered(), '+OK\r\n');
      await cluster.kill('all');
      await cluster.restart('all');
      assert.equal(untilAnswered(), '+OK\r\n');
    },
  );
}

test('the proxy to the leader holds a new connection until a leader is available, and closes it if none appears', async (t) => {
  const cluster = await start(t, { nodes: 1 });
  await cluster.pause('n1');
  await once(open(t, cluster).resume(), 'close');
  const [[reply]] = await Promise.all([
    once(open(t, cluster).end('PING\r\n'), 'data'),
    cluster.resume('n1'),
  ]);
  assert.equal(String(reply), '+PONG\r\n');
});

test("restarting all nodes fails with LETO_PORT_TAKEN if another program has taken the leader proxy's port", async (t) => {
  const cluster = await start(t, { nodes: 1 });
  await cluster.kill('all');
  const other = endWithTest(t, createServer()).listen(cluster.status().primaryPort, '127.0.0.1');
  await once(other, 'listening');
  await assert.rejects(cluster.restart('all'), { code: 'LETO_PORT_TAKEN' });
  await once(other.close(), 'close');
  await cluster.reset();
  assert.equal(await application(t, cluster).ping(), 'PONG');
});

test('the proxy to the leader works with a password and TLS, and admits only clients of the CA', {
  skip: missing('openssl'),
}, async (t) => {
  const tls = await (await Authority.create(t)).identity('test');
  const cluster = await start(t, { nodes: 1, password: 'p@ss', tls, keepConnections: true });
  assert.match(cluster.primaryUrl, /^rediss:\/\/:p%40ss@127\.0\.0\.1:\d+$/);
  const redis = application(t, cluster, { tls: { ...tls, checkServerIdentity: () => undefined } });
  await redis.ping();
  const lost = cluster.loseNextReply({ key: 'count' });
  assert.deepEqual([await redis.incr('other'), await redis.incr('count')], [1, 2]);
  assert.deepEqual(await lost, ['incr', 'count']);
  const stranger = await (await Authority.create(t)).identity('stranger');
  for (const login of [{ ca: tls.ca }, { ...stranger, ca: tls.ca }]) {
    const options = {
      tls: { ...login, checkServerIdentity: () => undefined },
      retryStrategy: () => null,
    };
    await assert.rejects(application(t, cluster, options).ping(), /closed/);
  }
});

test('the proxy to the leader shows its port in the cluster status, and holds that port until the cluster closes', async (t) => {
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
