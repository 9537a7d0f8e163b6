/** Tests the snapshot that a graceful stop takes to speed up the next start. */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { startCluster } from '../../../src/programs/library/index.ts';
import { connectTo } from '../../helpers/load.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { withClient, write } from './fault-cluster.ts';

test('a node takes a snapshot during a graceful stop only if its log has grown large', async (t) => {
  const dataDir = join(temporaryFolder(t), 'kept');
  const snapshotIndexes: number[] = [];
  let stored: string | null = null;
  for (const valueBytes of [10, 2 ** 20, 10]) {
    await using cluster = await startCluster({ nodes: 1, port: 0, dataDir });
    await cluster.waitForReady();
    const client = connectTo(t, cluster.node('n1').port);
    await client.connect();
    snapshotIndexes.push(cluster.view().nodes[0]?.report?.snapshotIndex ?? -1);
    assert.equal(await client.get('key'), stored);
    stored = 'x'.repeat(valueBytes);
    await client.set('key', stored);
    client.disconnect();
  }
  assert.deepEqual(snapshotIndexes.map(Math.sign), [0, 0, 1]);
});

test('a node with a long log and a full disk stops cleanly instead of crashing', async (t) => {
  await using cluster = await startCluster({ nodes: 1, port: 0 });
  await cluster.waitForReady();
  const client = connectTo(t, cluster.node('n1').port);
  await client.connect();
  await client.set('key', 'x'.repeat(2 ** 20));
  client.disconnect();
  await cluster.disk('n1', { type: 'full' });
  await cluster.stop('n1');
  const { state, error } = cluster.view().nodes[0] ?? {};
  assert.deepEqual([state, error], ['dead', null]);
});

test('taking a snapshot fails when the disk is full, and the node keeps running', async () => {
  await using cluster = await startCluster({ nodes: 1, port: 0 });
  await cluster.waitForReady();
  await cluster.disk('n1', { type: 'full' });
  const reply = withClient(cluster, 'n1', (client) => client.call('SAVE'));
  await assert.rejects(reply, /the disk is full or failing; free some space/);
  await assert.rejects(cluster.snapshot('n1'), /the disk is full or failing/);
  await cluster.disk('n1', { type: 'ok' });
  await write(cluster, 'n1', 'key', 'value');
});
