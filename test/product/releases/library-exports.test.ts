/** What release 7d4de23 exported and had no test for, run against today's package: see library-helpers.ts. */

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { leto, waitTimeoutMs as patienceMs, startCluster } from './library-helpers.ts';

test('every option is accepted, and listeners hear what an intent does', async (t) => {
  const dataDir = join(temporaryFolder(t), 'data');
  await using cluster = await startCluster({
    ...{ name: 'old', nodes: 1, port: 0, raftPort: 0, httpPort: 0, transport: 'tcp', dataDir },
    ...{ follower: 'moved', reads: 'lease', electionTimeoutMs: [200, 400], heartbeatMs: 20 },
    ...{ failover: 'fast', preVote: false, checkQuorum: true, maxMemoryBytes: 2 ** 26 },
    ...{ speed: 0.5, password: 'sesame' },
  });
  assert.deepEqual([cluster.name, cluster.dataDir, cluster.isTemporary], ['old', dataDir, false]);
  const heard = new Set<string>();
  cluster.onEvent(({ event }) => heard.add(event));
  cluster.onChange(() => heard.add('change'));
  cluster.watch((change) => change.type === 'event' && heard.add(`later ${change.later}`));
  assert.equal(await cluster.dispatch({ type: 'kill', target: 'n1' }), undefined);
  await cluster.waitUntil(() => heard.has('killed'), patienceMs, 'the kill');
  assert.ok(heard.has('change') && heard.has('later 0'));
});

test('a served cluster is known in the home folder until it is forgotten', async (t) => {
  const home = temporaryFolder(t);
  process.env.LETO_CLUSTER_HOME = home;
  const dataDir = join(temporaryFolder(t), 'data');
  await using cluster = await startCluster({ nodes: 1, port: 0, dataDir });
  const server = await leto.ControlServer.take('old', () => void server.release(true));
  await server.serve(cluster);
  const client = await endWithTest(t, leto.ControlClient.connect('old'));
  const status = await client.waitForReady(patienceMs).finally(() => client.down());
  assert.equal(status.leader, 'n1');
  await cluster.close();

  assert.deepEqual(await leto.knownNames(), ['old']);
  assert.equal(leto.clusterHome('old'), join(home, 'old'));
  assert.equal(leto.logPath('old'), join(home, 'old', 'up.log'));
  const { pid, dataDir: recorded, isTemporary } = (await leto.readHomeRecord('old')) ?? {};
  assert.deepEqual([pid, recorded, isTemporary], [process.pid, dataDir, false]);
  await leto.deleteClusterData(dataDir);
  await leto.forgetCluster('old');
  assert.deepEqual([existsSync(dataDir), await leto.knownNames()], [false, []]);
  const isUnknown = (error: unknown) =>
    error instanceof leto.LetoError && error.code === 'LETO_NO_SUCH_CLUSTER';
  await assert.rejects(leto.ControlClient.connect('old'), isUnknown);
});

test('a disk thread opens the data of a node, and keeps a second one out', async (t) => {
  const entry = pathToFileURL(createRequire(import.meta.url).resolve('leto-cluster'));
  const worker = new URL('../storage/disk-worker.js', entry);
  const folder = join(temporaryFolder(t), 'n1');
  const options = { folder, clusterId: randomUUID(), nodeId: 'n1', voters: ['n1'], isNew: true };
  const disk = endWithTest(t, new leto.DiskThread(worker, options));
  await disk.opened;
  const second = endWithTest(t, new leto.DiskThread(worker, { ...options, isNew: false }));
  await assert.rejects(second.opened, { code: 'LETO_DATA_LOCKED' });
  assert.deepEqual([disk.hasFailed, second.hasFailed], [false, true]);
});
