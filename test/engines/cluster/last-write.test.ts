/** Tests what becomes of the write that a node has in flight when it ends. */

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { until } from '../../helpers/leto.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { fileListing } from '../../node/storage/fixtures.ts';
import { withClient, write } from './fault-cluster.ts';

test('a kill resolves once the write that a slow disk held is in the folder', async (t) => {
  const options = { ...steadyTiming, ...(await clusterPorts()), nodes: 1 };
  const cluster = await endWithTest(t, LocalCluster.start(options));
  await cluster.waitForReady();
  const node = () => cluster.status().nodes[0] ?? assert.fail();
  // A temporary cluster sets its files' times every so often, which rounds them.
  const files = () => fileListing(join(node().dataDir, 'raft-log'), { hasTimes: false });
  const [indexBefore, filesBefore] = [node().lastLogIndex ?? 0, files()];
  await cluster.disk('n1', { type: 'slow', delayMs: 60_000 });
  const unanswered = assert.rejects(write(cluster, 'n1', 'key', 'value'));
  await until(() => (node().lastLogIndex ?? 0) > indexBefore);
  await withClient(cluster, 'n1', (client) => client.ping());

  await cluster.kill('n1');
  const filesAtKill = files();
  assert.notDeepEqual(filesAtKill, filesBefore);
  await unanswered;
  await cluster.disk('n1', { type: 'ok' });
  assert.deepEqual(files(), filesAtKill);

  await cluster.restart('n1');
  await cluster.waitForReady();
  assert.equal(await withClient(cluster, 'n1', (client) => client.get('key')), 'value');
});
