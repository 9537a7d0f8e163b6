/** Tests creating the data folder of a cluster from a backup, before the cluster first runs. */

import assert from 'node:assert/strict';
import { cpSync, existsSync } from 'node:fs';
import { mkdir, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { planCluster } from '../../../src/core/control/index.ts';
import { openClusterFolder } from '../../../src/engines/cluster/data/cluster-folder.ts';
import { createClusterData } from '../../../src/engines/cluster/data/new-cluster-data.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';

test('a data folder cannot be opened during a restore from backup, or after the restore was killed midway', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  const clusterId = await createClusterData({ dataDir, nodes: 3 }, async (id, [first]) => {
    await mkdir(first?.folder ?? '');
    // This copy is what a kill at this moment would leave on disk.
    cpSync(dataDir, `${dataDir}-killed`, { recursive: true });
    await assert.rejects(openClusterFolder(planCluster({ dataDir: `${dataDir}-killed` })), {
      code: 'LETO_DATA_FOREIGN',
    });
    await assert.rejects(openClusterFolder(planCluster({ dataDir })), { code: 'LETO_DATA_LOCKED' });
    return id;
  });
  const restored = await endWithTest(t, openClusterFolder(planCluster({ dataDir })));
  assert.deepEqual([restored.clusterId, restored.isComplete], [clusterId, true]);
});

test('a failed restore from a backup deletes the partly written data folder', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  const failing = createClusterData({ dataDir, nodes: 3 }, async (_id, [first]) => {
    await mkdir(first?.folder ?? '');
    throw new Error('damaged');
  });
  await assert.rejects(failing, /damaged/);
  assert.equal(existsSync(dataDir), false);
});

test('a partly created data folder cannot be opened until its creator has closed it', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  const plan = planCluster({ dataDir });
  const creator = await endWithTest(t, openClusterFolder(plan));
  await assert.rejects(openClusterFolder(plan), { code: 'LETO_DATA_LOCKED' });
  assert.deepEqual(await readdir(dataDir), ['cluster.json']);
  await creator.close();
  assert.equal((await endWithTest(t, openClusterFolder(plan))).isComplete, false);
});
