/**
 * Tests that a link fault is already active when the call that sets it returns, even at a busy
 * node.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { withClient } from './fault-cluster.ts';

/** Enough rounds to catch a request that overtakes the fault, if that race exists. */
const rounds = 20;
const busyRequests = 500;

/** Keeps the client's node busy with a long pipeline of PINGs, and resolves when all are answered. */
function keepBusy(client: Redis): Promise<unknown> {
  const requests = client.pipeline();
  for (let sent = 0; sent < busyRequests; sent += 1) requests.ping();
  return requests.exec();
}

for (const transport of ['message-port', 'tcp'] as const) {
  test(`no message gets from n1 to n2 after cluster.cut('n1', 'n2') resolves (${transport} transport)`, async (t) => {
    const cluster = await endWithTest(
      t,
      LocalCluster.start({ ...steadyTiming, port: 0, transport }),
    );
    await cluster.waitForReady();
    const [publisher, listener] = cluster
      .addresses()
      .map(({ host, port }) => endWithTest(t, new Redis(port, host)));
    assert.ok(publisher && listener);
    const heard = new Set<string>();
    listener.on('message', (_channel, message) => heard.add(message));
    await listener.subscribe('news');
    for (let round = 0; round < rounds; round += 1) {
      const idle = keepBusy(publisher);
      await cluster.cut('n1', 'n2');
      await publisher.publish('news', `${round}: lost`);
      await idle;
      await cluster.heal();
      // Messages arrive in order, so once the listener gets this one, any earlier message that crossed the link has
      // arrived too.
      await until(async () => {
        await publisher.publish('news', `${round}: heard`);
        return heard.has(`${round}: heard`);
      });
    }
    assert.deepEqual(
      [...heard].filter((message) => message.endsWith('lost')),
      [],
    );
  });
}

test('a cut link stays cut when the node that sends over it restarts', async (t) => {
  const cluster = await endWithTest(t, LocalCluster.start({ ...steadyTiming, port: 0 }));
  await cluster.waitForReady();
  const followers = cluster.view().nodes.filter(({ report }) => report?.role === 'follower');
  const [from = assert.fail(), to = assert.fail()] = followers;
  const listener = endWithTest(t, new Redis(to.respPort ?? 0, to.host));
  const heard = new Set<string>();
  listener.on('message', (_channel, message) => heard.add(message));
  await listener.subscribe('news');
  const publish = (text: string) =>
    withClient(cluster, from.id, (client) => client.publish('news', text));
  await cluster.cut(from.id, to.id);
  await cluster.kill(from.id);
  await cluster.restart(from.id);
  await cluster.waitForReady();
  await publish('lost');
  await cluster.heal();
  await until(() => publish('heard').then(() => heard.has('heard')));
  assert.deepEqual([...heard], ['heard']);
});
