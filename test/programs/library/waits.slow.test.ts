/**
 * Tests what is guaranteed when a wait or a cluster method resolves, on both our Raft cluster and real Redis with
 * Sentinel.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { start, skip as withoutRedis } from '../../engines/sentinel/engine.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';

const timedOut = { code: 'LETO_TIMED_OUT' };
const otherThan = ({ id }: { id: string }) => (id === 'n1' ? 'n2' : 'n1');

for (const engine of ['raft', 'sentinel'] as const) {
  const skip = engine === 'sentinel' && withoutRedis;

  test(`${engine} engine: waitForReady waits until every node has all acknowledged writes`, {
    skip,
  }, async (t) => {
    const cluster = await start(t, { engine, failover: 'fast' });
    const leader = await cluster.leader();
    const node = otherThan(leader);
    const client = cluster.client();
    for (const value of ['1', '2', '3']) {
      await cluster.isolate(node);
      await client.set('a', value);
      const message = new RegExp(`ready: .*${node} (is at \\w+ \\d+ of \\d+|does not answer)`);
      await assert.rejects(cluster.waitForReady(200), { ...timedOut, message });
      await cluster.heal();
      await cluster.waitForReady({ timeoutMs: Number.POSITIVE_INFINITY });
      const { pairs } = await cluster.ask({ type: 'keys', node, prefix: 'a', max: 1 });
      assert.deepEqual(pairs, [{ key: 'a', value }]);
    }
    await cluster.pause(node);
    await assert.rejects(cluster.waitForReady(1), { message: new RegExp(`${node} is paused`) });
    await Promise.all([cluster.waitForReady(), cluster.resume(node)]);
    await leader.kill();
    await cluster.waitForLeader({ not: leader });
    assert.equal(await client.get('a'), '3');
    await Promise.all([
      assert.rejects(cluster.waitForReady(), { code: 'LETO_CLUSTER_GONE' }),
      cluster.close(),
    ]);
  });

  test(`${engine} engine: waitForReady resolves even while new writes keep arriving`, {
    skip,
  }, async (t) => {
    const cluster = await start(t, { engine });
    const node = otherThan(await cluster.leader());
    if (engine === 'raft') await cluster.link((await cluster.leader()).id, node, { delayMs: 100 });
    const client = cluster.client();
    await client.incr('count');
    let isWaiting = true;
    const write = async () => {
      while (isWaiting) await client.incr('count');
    };
    const ready = cluster.waitForReady().finally(() => {
      isWaiting = false;
    });
    await Promise.all([ready, write()]);
    const { pairs } = await cluster.ask({ type: 'keys', node, prefix: 'count', max: 1 });
    assert.equal(pairs.length, 1);
  });

  test(`${engine} engine: status() is up to date as soon as restart, transfer or waitForQuorum resolves`, {
    skip,
  }, async (t) => {
    const cluster = await start(t, { engine });
    const other = cluster.node(otherThan(await cluster.leader()));
    await other.kill();
    await other.restart();
    assert.equal(other.status().role, 'follower');
    await cluster.waitForReady();
    await cluster.transfer(other.id);
    assert.equal(cluster.url, other.url);
    await cluster.waitForQuorum();
    assert.ok(cluster.status().nodes.filter(({ leader }) => leader === other.id).length >= 2);
  });

  test(`${engine} engine: waitForLeader does not return an isolated node that still thinks it leads, even after the new leader is killed`, {
    skip,
  }, async (t) => {
    const cluster = await start(t, { engine, ...(engine === 'raft' && { checkQuorum: false }) });
    const old = await cluster.leader();
    await cluster.isolate(old.id);
    await assert.rejects(cluster.waitForQuorum(1), timedOut);
    const next = await cluster.waitForLeader({ not: old });
    await next.kill();
    assert.equal(old.status().role, 'leader');
    await assert.rejects(cluster.waitForLeader({ not: next, timeoutMs: 50 }), timedOut);
  });
}

test('waitForReady waits for a Redis server that is blocked by a busy script', {
  skip: withoutRedis,
}, async (t) => {
  const cluster = await start(t, { nodes: 1, electionTimeoutMs: [20_000, 30_000] });
  const [busy, other] = [
    endWithTest(t, new Redis(cluster.url)),
    endWithTest(t, new Redis(cluster.url)),
  ];
  await other.config('SET', 'busy-reply-threshold', '10');
  const script = assert.rejects(busy.eval('while true do end', 0), /killed/);
  await until(() =>
    other.get('a').then(
      () => false,
      () => true,
    ),
  );
  await assert.rejects(cluster.waitForReady(50), { message: /ready: n1 does not answer$/ });
  await Promise.all([cluster.waitForReady(), other.script('KILL'), script]);
});
