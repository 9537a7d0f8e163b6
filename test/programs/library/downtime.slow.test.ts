/** Keys go on expiring while a cluster is down, unless a user has stopped its time. */

import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { backupFolder, restoreBackup, writeBackup } from '../../../src/node/runtime/index.ts';
import { readClockMark } from '../../../src/node/storage/log/clock-mark-file.ts';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { steadyTiming } from '../../helpers/timing.ts';

const options = { ...steadyTiming, nodes: 1 };
const lifeMs = 600_000;
const downMs = 2000;
/** A follower's clock lags by the delay of its leader's last message, which can be long on a busy machine. */
const lateMsMax = 1000;

/** Stores a key, and returns the dates between which its TTL has begun. */
async function store(cluster: Cluster) {
  await cluster.waitForReady();
  const client = cluster.client();
  const fromMs = Date.now();
  await client.set('token', 'alice', 'PX', lifeMs);
  client.disconnect();
  return { fromMs, toMs: Date.now() };
}

async function spentMsOf(cluster: Cluster): Promise<number> {
  await cluster.waitForReady();
  return lifeMs - (await cluster.client().pttl('token'));
}

async function checkCounted(cluster: Cluster, set: { fromMs: number; toMs: number }) {
  const leastMs = Date.now() - set.toMs - lateMsMax;
  const spentMs = await spentMsOf(cluster);
  assert.ok(spentMs >= leastMs, `${spentMs} ms have counted, of at least ${leastMs}`);
  assert.ok(spentMs <= Date.now() - set.fromMs + 2, `${spentMs} ms are more than have passed`);
}

test('the time for which all nodes are dead counts', async () => {
  await using cluster = await startCluster({ ...options, nodes: 3 });
  const set = await store(cluster);
  await cluster.kill('all');
  await sleep(downMs);
  await cluster.restart('all');
  await checkCounted(cluster, set);
});

test('it does not count while time is stopped', async () => {
  await using cluster = await startCluster(options);
  const { fromMs } = await store(cluster);
  await cluster.speed(0);
  await cluster.kill('all');
  await sleep(downMs);
  await cluster.restart('all');
  await cluster.speed(1);
  assert.ok((await spentMsOf(cluster)) <= Date.now() - fromMs - downMs + 2);
});

test('the time between two clusters on the same data counts', async (t) => {
  const dataDir = temporaryFolder(t);
  await using first = await startCluster({ ...options, dataDir });
  const set = await store(first);
  await first.close();
  await sleep(downMs);
  await using second = await startCluster({ ...options, dataDir });
  await checkCounted(second, set);
});

test('a damaged clock mark is ignored', async (t) => {
  const dataDir = temporaryFolder(t);
  await using first = await startCluster({ ...options, dataDir });
  const { fromMs } = await store(first);
  await first.close();
  await writeFile(join(dataDir, 'n1/raft-log/clock.mark'), Buffer.alloc(45, 1));
  await using second = await startCluster({ ...options, dataDir });
  assert.ok((await spentMsOf(second)) <= Date.now() - fromMs + 2);
});

test("a stopped node's backup has lost the keys that have expired since, and a restore counts on from its date", async (t) => {
  const folder = temporaryFolder(t);
  await using cluster = await startCluster({ ...options, dataDir: join(folder, 'data') });
  await store(cluster);
  await cluster.client().set('lasting', 'bob', 'PX', 3 * lifeMs);
  await cluster.close();
  const file = join(folder, 'backup');
  const takenMs = Date.now() + 2 * lifeMs;
  const source = { takenAt: new Date(takenMs).toISOString(), writtenBy: 'a test' };
  await writeBackup(file, { replaces: false }, (writer) =>
    backupFolder(join(folder, 'data/n1'), writer, source),
  );
  const node = { folder: join(folder, 'new'), clusterId: 'c', nodeId: 'n1', voters: ['n1'] };
  assert.equal((await restoreBackup(file, () => [node])).keys, 1);
  const mark = readClockMark(join(node.folder, 'raft-log'));
  assert.equal(mark?.dateMs, takenMs);
  assert.ok(mark.logTimeMs > 2 * lifeMs - lateMsMax);
});
