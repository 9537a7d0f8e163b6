/**
 * Tests replacing the data folder of an open cluster with an older copy, which POSIX systems allow.
 */

import assert from 'node:assert/strict';
import { cpSync, existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { planCluster } from '../../../src/core/control/index.ts';
import { openClusterFolder } from '../../../src/engines/cluster/data/cluster-folder.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { verifyFolder } from '../../../src/node/storage/index.ts';
import { until } from '../../helpers/leto.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { fileListing } from '../../node/storage/fixtures.ts';
import { replacements } from '../../node/storage/replacements.ts';
import { withClient, write } from './fault-cluster.ts';

const foreign = { code: 'LETO_DATA_FOREIGN', message: /was deleted, moved or replaced/ };

async function start(t: TestContext, dataDir: string): Promise<LocalCluster> {
  const options = { ...steadyTiming, ...(await clusterPorts()), nodes: 1, dataDir };
  const cluster = await endWithTest(t, LocalCluster.start(options));
  await cluster.waitForReady();
  return cluster;
}

/** Returns a killed cluster, and a copy of its data from one term earlier. */
async function killedWithCopy(t: TestContext) {
  const root = temporaryFolder(t);
  const [dataDir, copy] = [join(root, 'data'), join(root, 'copy')];
  await (await start(t, dataDir)).close();
  cpSync(dataDir, copy, { recursive: true });
  const cluster = await start(t, dataDir);
  await cluster.kill('all');
  return { cluster, dataDir, copy };
}

for (const [how, replace] of Object.entries(replacements)) {
  test(`closing a cluster changes no file if its data folder has been replaced with an older copy (${how})`, async (t) => {
    const { cluster, dataDir, copy } = await killedWithCopy(t);
    replace(copy, dataDir);
    const image = fileListing(dataDir);
    await cluster.close();
    assert.deepEqual(fileListing(dataDir), image);
    await verifyFolder(join(dataDir, 'n1'));
  });

  test(`a killed node restarts successfully after its folder is replaced with an older copy (${how})`, async (t) => {
    const { cluster, dataDir, copy } = await killedWithCopy(t);
    replace(join(copy, 'n1'), join(dataDir, 'n1'));
    await cluster.restart('n1');
    await cluster.waitForReady();
    await cluster.close();
    await verifyFolder(join(dataDir, 'n1'));
  });

  test(`a node restarts on an older copy of its folder, even if a slow write was in flight at the kill (${how})`, async (t) => {
    const { cluster, dataDir, copy } = await killedWithCopy(t);
    await cluster.restart('n1');
    await cluster.waitForReady();
    const lastIndex = () => cluster.status().nodes[0]?.lastLogIndex ?? 0;
    const before = lastIndex();
    await cluster.disk('n1', { type: 'slow', delayMs: 60_000 });
    const unanswered = assert.rejects(write(cluster, 'n1', 'key', 'value'));
    await until(() => lastIndex() > before);
    await cluster.kill('n1');
    await unanswered;
    replace(join(copy, 'n1'), join(dataDir, 'n1'));
    await Promise.all([cluster.restart('n1'), cluster.disk('n1', { type: 'ok' })]);
    await cluster.waitForReady();
    assert.equal(await withClient(cluster, 'n1', (client) => client.get('key')), null);
    await cluster.close();
    await verifyFolder(join(dataDir, 'n1'));
  });

  test(`removing a node is refused, and changes no file, once the data folder is replaced with an older copy (${how})`, async (t) => {
    const root = temporaryFolder(t);
    const [dataDir, copy] = [join(root, 'data'), join(root, 'copy')];
    const folder = await endWithTest(t, openClusterFolder(planCluster({ dataDir })));
    const [id = assert.fail()] = folder.ids;
    cpSync(dataDir, copy, { recursive: true });
    await folder.markComplete();
    replace(copy, dataDir);
    const image = fileListing(dataDir);
    await assert.rejects(folder.removeNode(id), foreign);
    await assert.rejects(folder.discardNode(id), foreign);
    await assert.rejects(folder.discardIfNew(), foreign);
    assert.deepEqual(fileListing(dataDir), image);
  });
}

test("adding or removing a node is rejected after the cluster's data folder was replaced with a copy", async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  const cluster = await start(t, dataDir);
  await cluster.dispatch({ type: 'add', learner: true });
  // A write in flight finishes after a kill, and would change the files while they are copied.
  await until(() => {
    const [leader] = cluster.status().nodes;
    return leader?.peers[0]?.matchIndex === leader?.lastLogIndex;
  });
  await cluster.kill('all');
  renameSync(dataDir, `${dataDir}.old`);
  cpSync(`${dataDir}.old`, dataDir, { recursive: true });
  await cluster.restart('all');
  await cluster.waitForReady();
  await assert.rejects(cluster.dispatch({ type: 'add', learner: true }), foreign);
  await assert.rejects(cluster.remove('n2'), foreign);
  assert.deepEqual(
    cluster.view().nodes.map(({ state }) => state),
    ['running', 'running'],
  );
  assert.equal(existsSync(join(dataDir, 'n3')), false);
});

test('a node added at runtime refuses to restart if its data folder is missing, and creates no empty folder', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  const cluster = await start(t, dataDir);
  await cluster.dispatch({ type: 'add', learner: true });
  const folder = join(dataDir, 'n2');
  renameSync(folder, `${folder}.old`);
  await until(() => cluster.view().nodes[1]?.state === 'dead');
  await assert.rejects(cluster.restart('n2'), { code: 'LETO_DATA_DAMAGED' });
  assert.equal(existsSync(folder), false);
});

for (const part of ['.', 'n1']) {
  test(`closing a temporary cluster keeps the data of another cluster that was put in its folder (${part})`, async (t) => {
    const other = join(temporaryFolder(t), 'other');
    await (await start(t, other)).close();
    const folder = await openClusterFolder(planCluster({ nodes: 1 }));
    const kept = `${folder.path}-kept`;
    atEnd(t, () => rmSync(kept, { recursive: true, force: true }));
    rmSync(join(folder.path, part), { recursive: true, force: true });
    renameSync(join(other, part), join(folder.path, part));
    await assert.rejects(folder.close(), { code: 'LETO_DATA_FOREIGN', message: /-kept; move/ });
    await verifyFolder(join(kept, 'n1'));
  });
}
