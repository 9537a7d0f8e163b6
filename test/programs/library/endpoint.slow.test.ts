/** Tests that the faults of an endpoint hit only its own clients, on both engines and through `connectCluster`. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { type TestContext, test } from 'node:test';
import { Redis } from 'ioredis';
import {
  type Cluster,
  connectCluster,
  type Endpoint,
  startCluster,
} from '../../../src/programs/library/index.ts';
import { skip } from '../../engines/sentinel/engine.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest, fileScope } from '../../helpers/resources.ts';

const scope = fileScope();

const starts = {
  raft: () => endWithTest(scope, startCluster()),
  sentinel: () => endWithTest(scope, startCluster({ engine: 'sentinel', nodes: 1 })),
  connectCluster: async () => {
    await endWithTest(scope, startCluster({ name: 'endpoints', nodes: 1 }));
    return endWithTest(scope, connectCluster({ name: 'endpoints' }));
  },
};
const clusters = new Map<string, Promise<Cluster>>();

interface Stage {
  readonly t: TestContext;
  readonly cluster: Cluster;
  readonly endpoint: Endpoint;
  /** A client of `endpoint`. */
  readonly holder: Redis;
  /** A client of another endpoint. */
  readonly rival: Redis;
}

const open = (t: TestContext, { url }: { url: string }) =>
  endWithTest(t, new Redis(url, { maxRetriesPerRequest: null })).on('error', () => {});
const dial = (t: TestContext, { url }: Endpoint) =>
  endWithTest(t, connect(Number(new URL(url).port), '127.0.0.1'));

function check(title: string, run: (stage: Stage) => Promise<void>): void {
  for (const [way, start] of Object.entries(starts))
    test(`${title} (${way})`, { skip: way === 'sentinel' && skip }, async (t) => {
      const cluster = await clusters.getOrInsertComputed(way, start);
      await cluster.reset();
      const [endpoint, other] = [await cluster.endpoint(), await cluster.endpoint()];
      const [holder, rival] = [open(t, endpoint), open(t, other)];
      await Promise.all([holder.ping(), rival.ping()]);
      await run({ t, cluster, endpoint, holder, rival });
    });
}

/** Gives a command that should not pass many round trips in which to do so. */
async function outrun(rival: Redis): Promise<void> {
  for (let round = 0; round < 20; round += 1) await rival.incr('rounds');
}

check(
  'a hang holds commands, messages and new connections, and heal() delivers them in order',
  async ({ t, endpoint, holder, rival }) => {
    const subscriber = open(t, endpoint);
    const heard: string[] = [];
    await subscriber.on('message', (_, text) => heard.push(text)).subscribe('news');
    await endpoint.hang();
    const pushes = [holder.rpush('list', 'a'), holder.rpush('list', 'x'.repeat(1_000_000))];
    const leaver = dial(t, endpoint).end('INCR left\r\n');
    await once(leaver, 'connect');
    for (const text of ['one', 'two']) await rival.publish('news', text);
    await outrun(rival);
    assert.deepEqual([await rival.exists('list', 'left'), heard, holder.status], [0, [], 'ready']);
    await endpoint.heal();
    assert.deepEqual(await Promise.all(pushes), [1, 2]);
    assert.equal(String(await once(leaver, 'data')), ':1\r\n');
    await until(() => heard.join() === 'one,two');
  },
);

check('a hang also hides that the node has died', async ({ cluster, endpoint, holder, rival }) => {
  const { stream } = holder;
  await endpoint.hang();
  await cluster.kill('all');
  await cluster.restart('all');
  await outrun(rival);
  assert.equal(stream.destroyed, false);
  await Promise.all([once(stream, 'close'), endpoint.heal()]);
  assert.equal(await holder.ping(), 'PONG');
});

check(
  'a cut closes connections, drops what hung, and refuses new ones even after a restart',
  async ({ t, cluster, endpoint, holder, rival }) => {
    const raw = dial(t, endpoint).on('error', () => {});
    await once(raw.resume(), 'connect');
    await endpoint.hang();
    raw.write('INCR dropped\r\n');
    await outrun(rival);
    const { stream } = rival;
    await endpoint.cut();
    await until(() => raw.destroyed && holder.status !== 'ready');
    await outrun(rival);
    assert.equal(rival.stream, stream);
    await cluster.kill('all');
    await cluster.restart('all');
    await assert.rejects(once(dial(t, endpoint), 'connect'), { code: 'ECONNREFUSED' });
    await endpoint.heal();
    assert.equal(await holder.get('dropped'), null);
  },
);

check(
  'a delay holds back replies but not commands, and ends with heal()',
  async ({ endpoint, holder, rival }) => {
    await endpoint.delay(100);
    const beganMs = performance.now();
    await holder.ping();
    assert.ok(performance.now() - beganMs >= 100);
    await endpoint.delay(3_600_000);
    const replies: number[] = [];
    const counts = [1, 2].map(async () => replies.push(await holder.incr('count')));
    await until(async () => (await rival.get('count')) === '2');
    assert.equal(replies.length, 0);
    await Promise.all([endpoint.heal(), ...counts]);
    assert.deepEqual(replies, [1, 2]);
  },
);

check(
  'loseNextReply() passes over the clients of other addresses',
  async ({ t, cluster, endpoint, holder, rival }) => {
    const lost = endpoint.loseNextReply({ command: 'incr' });
    const others = [rival, open(t, { url: cluster.primaryUrl }), cluster.client()];
    for (const [at, client] of others.entries()) assert.equal(await client.incr('count'), at + 1);
    assert.deepEqual([await holder.incr('count'), await lost], [5, ['incr', 'count']]);
  },
);

check(
  'reset() ends each fault, and a held write does not reach the next test',
  async ({ cluster, endpoint, holder, rival }) => {
    await endpoint.delay(3_600_000);
    await endpoint.hang();
    const write = holder.set('held', 1);
    await outrun(rival);
    await cluster.reset();
    assert.deepEqual([await write, await rival.get('held')], ['OK', null]);
    await endpoint.cut();
    await cluster.reset();
    assert.equal(await holder.ping(), 'PONG');
  },
);

test('an endpoint stays on a demoted primary as the primary port does, and ends with its cluster object', async (t) => {
  await endWithTest(t, startCluster({ name: 'ending' }));
  const cluster = await endWithTest(t, connectCluster({ name: 'ending' }));
  const endpoint = await cluster.endpoint();
  const client = open(t, endpoint);
  await client.ping();
  await cluster.transfer();
  await assert.rejects(client.set('a', 1), /READONLY/);
  assert.equal(await open(t, endpoint).set('a', 1), 'OK');
  for (const ms of [-1, Number.NaN, '5', undefined])
    await assert.rejects(endpoint.delay(ms as number), { code: 'LETO_BAD_OPTION' });
  await cluster.close();
  await until(() => client.status !== 'ready');
  await assert.rejects(endpoint.cut(), { code: 'LETO_CLUSTER_GONE' });
});
