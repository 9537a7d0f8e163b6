/**
 * Tests which clusters share threads, and that a reused thread keeps no state from earlier nodes.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { DiskThread } from '../../../src/engines/cluster/threads/disk-thread.ts';
import { NodePool } from '../../../src/engines/cluster/threads/node-pool.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';

const threads = {
  node: new URL('./fixture-worker.ts', import.meta.url),
  disk: new URL('../../../src/node/storage/disk-worker.ts', import.meta.url),
};

// Idle pool threads do not keep the process alive, so this timer does.
const timer = setInterval(() => {}, 60_000);
after(() => clearInterval(timer));

test('a released thread pool is reused for the next cluster of the same size', async (t) => {
  const take = (count: number) => {
    const pool = NodePool.take(count, threads);
    atEnd(t, () => pool.end());
    return pool;
  };
  const first = take(1);
  assert.notEqual(take(1), first, 'it is in use');
  await first.release();
  assert.notEqual(take(2), first);
  assert.equal(take(1), first);
});

test('nodes share one disk thread when fsync is off, and get one each when fsync is on', async (t) => {
  const folder = temporaryFolder(t);
  const open = (clusterId: string, nodeId: string, flush = false) => {
    const place = { folder: join(folder, clusterId, nodeId), clusterId, nodeId, flush };
    const disk = DiskThread.open(threads.disk, { ...place, voters: [nodeId], isNew: true });
    disk.port.start();
    atEnd(t, async () => {
      disk.port.postMessage({ type: 'close' });
      await once(disk.port, 'close');
    });
    return disk.threadEnd;
  };
  const first = open('a', 'n1');
  assert.equal(open('a', 'n2'), first);
  assert.equal(open('b', 'n1'), first);
  assert.equal(new Set([first, open('c', 'n1', true), open('c', 'n2', true)]).size, 3);
});

test("a node's crash is reported with its error even if the node's thread was reused from an earlier cluster", async (t) => {
  const calm = await endWithTest(t, LocalCluster.start({ name: 'calm', port: 0 }, threads));
  await calm.close();
  await using cluster = await LocalCluster.start({ name: 'throws', port: 0 }, threads);
  const n2 = () => cluster.view().nodes[1];
  await cluster.waitUntil(() => n2()?.state === 'dead', 60_000, 'the crash');
  assert.match(n2()?.error ?? '', /TypeError: planted/);
});
