/** Tests fault injection through the library API on the `sentinel` engine, which runs real Redis with Sentinel. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { redisCli } from '../../helpers/tools.ts';
import { skip, start } from './engine.ts';

for (const [engine, expected] of [
  ['sentinel', { isAcknowledged: true, balance: '100' }],
  ['raft', { isAcknowledged: false, balance: '100' }],
] as const) {
  test(`on the ${engine} engine, a write to an isolated leader is ${expected.isAcknowledged ? 'acknowledged and lost' : 'not acknowledged'}`, {
    skip,
  }, async (t) => {
    const cluster = await start(t, { engine });
    const old = await cluster.leader();
    const others = cluster.status().nodes.filter(({ id }) => id !== old.id);
    const valuesOfOthers = () =>
      Promise.all(others.map(({ respPort }) => redisCli(respPort ?? 0, 'get', 'balance')));
    await cluster.client().set('balance', 100);
    await until(async () => (await valuesOfOthers()).every((value) => value === '100'));
    const isAcknowledged = await cluster.during(cluster.isolate(old.id), async () => {
      const reply = await redisCli(old.port, 'set', 'balance', '250');
      const next = await cluster.waitForLeader({ not: old });
      // Sentinel disconnects a replica's clients when it points that replica at the new master.
      await until(() => others.every(({ id }) => cluster.node(id).status().leader === next.id));
      assert.deepEqual(await valuesOfOthers(), ['100', '100']);
      return reply === 'OK';
    });
    await cluster.waitForReady();
    const balance = await redisCli(old.port, 'get', 'balance');
    assert.deepEqual({ isAcknowledged, balance }, expected);
  });
}

test('isolating a node cuts replication and Sentinel traffic in both directions, but not client connections', {
  skip,
}, async (t) => {
  const cluster = await start(t);
  const [master, , cut] = cluster.status().nodes;
  const downAt = async (port = 0) => {
    const lists = ['replicas', 'sentinels'].map((kind) =>
      redisCli(port, 'sentinel', kind, 'mymaster'),
    );
    const flags = [...(await Promise.all(lists)), await redisCli(port, 'sentinel', 'masters')];
    return flags.join('\n').match(/^s_down,/gm)?.length ?? 0;
  };
  await cluster.isolate('n3');
  const client = endWithTest(t, new Redis(master?.respPort ?? 0));
  await client.set('a', 'new');
  assert.equal(await client.wait(1, 0), 1);
  // The Sentinel of the isolated n3 sees two servers and two Sentinels as down, and the Sentinel of n1 sees one of
  // each.
  await until(async () => (await downAt(cut?.sentinelPort)) === 4);
  await until(async () => (await downAt(master?.sentinelPort)) === 2);
  // Make the isolated replica reconnect to its master, to check that the isolation also blocks new connections.
  await redisCli(cut?.respPort ?? 0, 'client', 'kill', 'type', 'master');
  const attempts = async () =>
    (await cluster.ask({ type: 'lines', node: 'n3' })).lines.filter((line) =>
      /replied to PING/.test(line),
    );
  await until(async () => (await attempts()).length > 1);
  assert.equal(await client.wait(2, 300), 1);
  assert.equal(await redisCli(cut?.respPort ?? 0, 'exists', 'a'), '0');
  await assert.rejects(cluster.transfer('n3'), { message: /n3 reaches no majority/ });
  await cluster.heal();
  await until(async () => (await redisCli(cut?.respPort ?? 0, 'get', 'a')) === 'new');
});

test('Sentinel clients find the new master after a kill, a pause or a transfer, and the data survives killing all nodes', {
  skip,
}, async (t) => {
  const cluster = await start(t, { masterName: 'orders' });
  const own = endWithTest(t, new Redis({ name: 'orders', sentinels: cluster.sentinels }));
  own.on('error', () => {});
  const client = cluster.client();
  const write = async (value: string) => {
    await client.set('step', value);
    assert.equal((await client.wait(1, 0)) > 0, true);
  };
  await write('first');
  const first = await cluster.leader();
  await first.kill();
  await assert.rejects(first.kill(), { message: 'n1 is already dead' });
  const second = await cluster.waitForLeader({ not: first });
  assert.ok(second.status().term > first.status().term);
  await write('second');
  assert.equal(await own.get('step'), 'second');
  await first.restart();
  await cluster.waitForReady();
  await cluster.during(second.pause(), () => cluster.waitForLeader({ not: second }));
  await cluster.waitForReady();
  await cluster.transfer(second.id);
  assert.deepEqual(
    cluster
      .status()
      .nodes.filter(({ role }) => role === 'leader')
      .map(({ id }) => id),
    [second.id],
  );
  await cluster.waitForReady();
  await write('last');
  await cluster.kill('all');
  await cluster.restart('all');
  await cluster.waitForReady();
  assert.equal(await client.get('step'), 'last');
  const { pairs } = await cluster.ask({ type: 'keys', node: second.id, prefix: 's', max: 5 });
  assert.deepEqual(pairs, [{ key: 'step', value: 'last' }]);
  assert.ok(cluster.view().events.some((event) => /has promoted n\d to master/.test(event.text)));
});

test('concurrent kill, restart and pause calls on one node run in order', { skip }, async (t) => {
  const cluster = await start(t);
  await Promise.all([cluster.kill('n3'), cluster.restart('n3'), cluster.pause('n3')]);
  assert.equal(cluster.status().nodes[2]?.state, 'paused');
});

test('a loaded script survives a failover on the Raft engine, but EVALSHA returns NOSCRIPT on Redis with Sentinel', {
  skip,
}, async (t) => {
  for (const [engine, expected] of [
    ['raft', /^1$/],
    ['sentinel', /NOSCRIPT/],
  ] as const) {
    const cluster = await start(t, { engine });
    const client = cluster.client();
    const sha = String(await client.script('LOAD', 'return 1'));
    await cluster.waitForReady();
    await cluster.transfer('n2');
    assert.match(await client.evalsha(sha, 0).then(String, String), expected);
  }
});

test('a Pub/Sub client is subscribed again before the first PUBLISH after a failover', {
  skip,
}, async (t) => {
  const cluster = await start(t);
  const [publisher, subscriber] = [cluster.client(), cluster.client()];
  await Promise.all([publisher.ping(), subscriber.subscribe('news')]);
  await cluster.kill('leader');
  assert.equal(await publisher.publish('news', 'first'), 1);
});
