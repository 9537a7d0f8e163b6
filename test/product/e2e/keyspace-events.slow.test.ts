/** Keyspace events enabled at startup: in the library, with `up` and with `leto`. */

import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { Redis } from 'ioredis';
import { type StartOptions, startCluster } from '../../../src/programs/library/index.ts';
import { LetoNodes, until } from '../../helpers/leto.ts';
import { connectTo } from '../../helpers/load.ts';
import { Program } from '../../helpers/program.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyFlags, steadyTimeouts } from '../../helpers/timing.ts';
import { missing } from '../../helpers/tools.ts';

function start(t: TestContext, options: StartOptions) {
  return endWithTest(t, startCluster({ ...steadyTimeouts, ...options }));
}

async function connect(t: TestContext, port: number): Promise<Redis> {
  const client = connectTo(t, port);
  await client.connect();
  return client;
}

async function eventFlagsAt(t: TestContext, port: number): Promise<string | undefined> {
  const reply = await (await connect(t, port)).config('GET', 'notify-keyspace-events');
  return (reply as string[])[1];
}

/** Subscribes to an event type, and returns a list that collects the key of each event. */
async function listen(listener: Redis, event: string): Promise<string[]> {
  const keys: string[] = [];
  listener.on('message', (_, key) => keys.push(key));
  await listener.subscribe(`__keyevent@0__:${event}`);
  return keys;
}

for (const engine of ['raft', 'sentinel'] as const) {
  test(`${engine} engine: keyspace events continue after a failover, and stay enabled on a restarted node`, {
    skip: engine === 'sentinel' && missing('redis-server'),
  }, async (t) => {
    const cluster = await start(t, { engine, notifyKeyspaceEvents: 'Ex' });
    const [client, listener] = [cluster.client(), cluster.client()];
    const expired = await listen(listener, 'expired');
    const expire = async (key: string) => {
      await listener.ping();
      await client.set(key, 1, 'PX', 1);
      await until(() => expired.includes(key));
    };
    await expire('before');
    const old = await cluster.leader();
    await old.kill();
    await cluster.waitForLeader({ not: old });
    await expire('after');
    await old.restart();
    await cluster.waitForReady();
    assert.equal(await eventFlagsAt(t, old.port), 'xE');
  });
}

test('an added node publishes keyspace events', async (t) => {
  const cluster = await start(t, { nodes: 1, notifyKeyspaceEvents: 'E$' });
  await cluster.add();
  await cluster.waitForReady();
  const keys = await listen(await connect(t, cluster.node('n2').port), 'set');
  await cluster.client().set('new', 1);
  await until(() => keys.includes('new'));
});

test('a restarted node does not republish keyspace events while it replays its log', async (t) => {
  const cluster = await start(t, { notifyKeyspaceEvents: 'E$' });
  const client = cluster.client();
  await client.set('old', 1);
  const node = cluster.node('n3');
  await node.kill();
  // Isolate the node, so that it cannot replay its log before the test has subscribed.
  await cluster.isolate(node.id);
  await node.restart();
  const reader = await connect(t, node.port);
  const keys = await listen(await connect(t, node.port), 'set');
  await cluster.heal();
  await until(async () => (await reader.get('old').catch(() => null)) === '1');
  await client.set('new', 1);
  await until(() => keys.includes('new'));
  assert.deepEqual(keys, ['new']);
});

test('startCluster rejects invalid notifyKeyspaceEvents flags with LETO_BAD_OPTION', async (t) => {
  await assert.rejects(start(t, { notifyKeyspaceEvents: 'expired' }), {
    code: 'LETO_BAD_OPTION',
    message: /^`notifyKeyspaceEvents` is "\(hidden\)"; use only the letters /,
  });
});

test('up --notify-keyspace-events applies the setting to every node', async (t) => {
  const program = Program.create(t);
  await program.run('up', '-d', '--port', '0', ...steadyFlags, '--notify-keyspace-events', 'KEA');
  const { nodes } = JSON.parse((await program.run('status', '--json')).stdout);
  for (const { respPort } of nodes) assert.equal(await eventFlagsAt(t, respPort), 'AKE');
});

test('leto reads notify-keyspace-events from its settings file', async (t) => {
  const nodes = await LetoNodes.create(t);
  const file = join(nodes.folder, 'leto.conf');
  await writeFile(file, 'notify-keyspace-events "K$"\n');
  await nodes.run(1, '-config', file).waitForLog(/id1 is running/);
  assert.equal(await eventFlagsAt(t, nodes.respPort(1)), '$K');
});
