/** The commands that a fault has held up run before `reset()` deletes the keys, so the next test does not see them. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { skip } from '../../engines/sentinel/engine.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { TestClient } from '../../node/server/test-client.ts';

/** Each write waits for the read before it, so these commands take many round trips. */
const commands = Array.from({ length: 200 }, (_, at) => [
  `set job:${at} x`,
  `exists job:${at}`,
]).flat();

const portOf = (url: string) => Number(new URL(url).port);

/** Each injects a fault, and returns the URL at which commands are then held up. */
const faults: Record<string, (cluster: Cluster, follower: string) => Promise<string>> = {
  async 'a follower that is cut off'(cluster, follower) {
    await cluster.isolate(follower);
    await cluster.waitFor(() => cluster.node(follower).status().leader === null);
    return cluster.node(follower).url;
  },
  async 'a paused follower'(cluster, follower) {
    await cluster.pause(follower);
    return cluster.node(follower).url;
  },
  async 'CLIENT PAUSE'(cluster) {
    await cluster.client().client('PAUSE', 60_000, 'WRITE');
    return cluster.url;
  },
  async 'the primary port, while it finds no leader,'(cluster) {
    await cluster.pause('all');
    return cluster.primaryUrl;
  },
};

for (const [holder, inject] of Object.entries(faults))
  test(`the writes that ${holder} holds do not outlive reset()`, async (t) => {
    const cluster = await endWithTest(
      t,
      startCluster({ ...steadyTiming, follower: 'proxy', primaryPort: 0 }),
    );
    const follower = (await cluster.leader()).id === 'n2' ? 'n3' : 'n2';
    const client = await TestClient.connect(t, portOf(await inject(cluster, follower)));
    client.send(...commands);
    await cluster.reset();
    await client.values(commands.length);
    assert.equal(await cluster.client().dbsize(), 0);
  });

for (const engine of ['raft', 'sentinel'] as const)
  for (const address of ['url', 'primaryUrl'] as const)
    test(`on ${engine}, a backlog that fills the sockets behind ${address} does not outlive reset()`, {
      skip: engine === 'sentinel' && skip,
    }, async (t) => {
      const cluster = await endWithTest(t, startCluster({ engine, nodes: 1, primaryPort: 0 }));
      const client = await TestClient.connect(t, portOf(cluster[address]));
      await client.ask('ping');
      await cluster.pause('all');
      const backlog = Array.from({ length: 10_000 }, (_, at) => `set job:${at} x`);
      client.send(...backlog);
      await cluster.reset();
      await client.values(backlog.length);
      assert.equal(await cluster.client().dbsize(), 0);
    });

test('reset() leaves a blocked client waiting, and ends although another never stops sending', async (t) => {
  const cluster = await endWithTest(t, startCluster({ ...steadyTiming, nodes: 1 }));
  const [consumer, busy] = [await TestClient.connect(t, portOf(cluster.url)), cluster.client()];
  consumer.send('brpop jobs 0');
  let isSending = true;
  const keepSending = async () => {
    while (isSending) await Promise.all([busy.get('a'), busy.incr('a')]);
  };
  const loops = Array.from({ length: 50 }, keepSending);
  await cluster.reset();
  isSending = false;
  await Promise.all([...loops, busy.lpush('jobs', 'one')]);
  assert.deepEqual(await consumer.value(), ['jobs', 'one']);
});
