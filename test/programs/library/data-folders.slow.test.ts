/** How a cluster starts on a data folder, and how it closes. */

import assert from 'node:assert/strict';
import { mkdir, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { leaderOf } from '../../../src/core/control/index.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { waitTimeoutMs } from '../../engines/cluster/fault-cluster.ts';
import { connectTo } from '../../helpers/load.ts';
import { endWithTest, fileScope, temporaryFolder } from '../../helpers/resources.ts';
import { quickElections, steadyTiming } from '../../helpers/timing.ts';

const folder = temporaryFolder(fileScope());

test('close() may be called several times, also concurrently', async (t) => {
  const cluster = await endWithTest(t, startCluster({ nodes: 1, port: 0 }));
  await Promise.all([cluster.close(), cluster.close(), cluster.close({ force: true })]);
  await cluster.close();
});

test('the data in `dataDir` survives from one cluster to the next', async (t) => {
  const dataDir = join(folder, 'kept');
  for (const round of [1, 2, 3]) {
    await using cluster = await startCluster({ ...steadyTiming, port: 0, dataDir });
    await cluster.waitForReady();
    const client = connectTo(t, leaderOf(cluster.view())?.respPort ?? 0);
    await client.connect();
    assert.equal(await client.incr('rounds'), round);
    client.disconnect();
  }
});

test('an impossible kill or restart is rejected with a code and the reason', async () => {
  await using cluster = await startCluster({ ...steadyTiming, port: 0 });
  await cluster.waitForReady();
  await assert.rejects(cluster.kill('n7'), { code: 'LETO_NO_SUCH_NODE', message: /n1, n2, n3/ });
  await assert.rejects(cluster.restart('n1'), { code: 'LETO_NODE_STATE', message: /running/ });
  await cluster.kill('n1');
  await assert.rejects(cluster.kill('n1'), { code: 'LETO_NODE_STATE', message: /dead/ });
  await cluster.kill('all');
  await assert.rejects(cluster.kill('leader'), { code: 'LETO_NO_SUCH_NODE' });
  await cluster.close();
  await assert.rejects(cluster.restart('all'), { code: 'LETO_CLUSTER_GONE' });
});

test('the error for a data folder that cannot be created names the path', async (t) => {
  const file = join(folder, 'a-file');
  await writeFile(file, '');
  const start = endWithTest(t, startCluster({ port: 0, dataDir: join(file, 'below') }));
  await assert.rejects(start, { code: 'LETO_DATA_UNWRITABLE', message: /a-file/ });
});

test('a folder that holds other files is refused, and left unchanged', async (t) => {
  const dataDir = join(folder, 'other');
  await mkdir(dataDir);
  await writeFile(join(dataDir, 'precious'), '');
  await assert.rejects(endWithTest(t, startCluster({ port: 0, dataDir })), {
    code: 'LETO_DATA_FOREIGN',
  });
  assert.deepEqual(await readdir(dataDir), ['precious']);
});

test('the data of three nodes cannot be opened with `nodes: 5`', async (t) => {
  const dataDir = join(folder, 'three');
  await (await endWithTest(t, startCluster({ ...quickElections, dataDir }))).close();
  const start = endWithTest(t, startCluster({ nodes: 5, port: 0, dataDir }));
  await assert.rejects(start, { code: 'LETO_BAD_OPTION', message: /start it without `nodes`/ });
});

const losses = [
  { what: 'its database', path: ['n2', 'raft-log'] },
  { what: 'its identity', path: ['n2', 'node.json'] },
  { what: 'its whole folder', path: ['n2'] },
];

for (const { what, path } of losses) {
  test(`a node that lost ${what} stays down and says so, and comes back with it`, async (t) => {
    const dataDir = join(folder, what.replaceAll(' ', '-'));
    await (await endWithTest(t, startCluster({ ...quickElections, dataDir }))).close();
    const lost = join(dataDir, ...path);
    await rename(lost, `${lost}.aside`);
    await using cluster = await startCluster({ ...steadyTiming, port: 0, dataDir });
    const n2 = cluster.view().nodes[1];
    assert.equal(n2?.state, 'dead');
    assert.match(n2?.error ?? '', /n2.* is damaged: .*; this node stays down/);
    await cluster.waitFor((view) => leaderOf(view) !== null, {
      timeoutMs: waitTimeoutMs,
      what: 'a leader of the others',
    });
    await assert.rejects(cluster.restart('n2'), { code: 'LETO_DATA_DAMAGED' });
    await rm(lost, { recursive: true, force: true });
    await rename(`${lost}.aside`, lost);
    await cluster.restart('n2');
    await cluster.waitForReady();
  });
}
