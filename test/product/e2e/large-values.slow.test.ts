/** Writes a 64 MiB value while another client sends small writes. */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import type { Redis } from 'ioredis';
import type { TransportKind } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { assertNoElection } from '../../helpers/lasting-leader.ts';
import { leaderIn, openClient, WriteLoad } from '../../helpers/load.ts';
import { endWithTest } from '../../helpers/resources.ts';

const valueBytes = 64 * 1024 * 1024;

async function connectedTo(port: number, t: TestContext): Promise<Redis> {
  const client = endWithTest(t, openClient(port));
  await client.connect();
  return client;
}

for (const transport of ['message-port', 'tcp'] as TransportKind[]) {
  test(`${transport}: storing a 64 MiB value causes no election, and small writes continue`, async (t) => {
    // Use long timeouts, because other tests compete for the CPU and may delay a heartbeat.
    const options = { port: 0, transport, electionTimeoutMs: [1500, 3000] } as const;
    const cluster = await endWithTest(t, LocalCluster.start(options));
    await cluster.waitForReady();
    const load = new WriteLoad(leaderIn(cluster), 2);
    t.after(() => load.stop());
    await load.acknowledged(10);
    const value = Buffer.alloc(valueBytes, 'a 64 MiB value, ');
    await assertNoElection(cluster, async (port) => {
      const { unknown } = load.tally;
      const client = await connectedTo(port, t);
      const written = client.set('large', value).catch(String);
      await load.acknowledged(10);
      assert.equal(await written, 'OK');
      await load.acknowledged(10);
      assert.equal(load.tally.unknown, unknown);
    });
    await load.stop();
    await cluster.waitForReady();
    for (const { id, port: nodePort } of cluster.addresses()) {
      const reader = await connectedTo(nodePort, t);
      const read = await reader.getBuffer('large');
      assert.equal(read?.equals(value), true, id);
    }
  });
}
