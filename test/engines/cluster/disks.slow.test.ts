/**
 * Tests that a node's storage behaves the same whether `flush` is on or off, both under disk faults and while Node's
 * thread pool is busy.
 */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { closeSync, openSync, readdirSync } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { waitTimeoutMs, withClient, write } from './fault-cluster.ts';

/** Runs `task` while every thread of Node's thread pool is blocked on opening a named pipe. */
async function withBusyPool(t: TestContext, task: () => Promise<void>): Promise<void> {
  const pipe = join(temporaryFolder(t), 'pipe');
  execFileSync('mkfifo', [pipe]);
  const length = Number(process.env.UV_THREADPOOL_SIZE ?? 4);
  const readers = Array.from({ length }, () => open(pipe, 'r'));
  const queued = stat(pipe).then(() => 'the pool was free');
  try {
    assert.equal(await Promise.race([task(), queued]), undefined);
  } finally {
    const writer = openSync(pipe, 'r+');
    for (const reader of await Promise.all(readers)) await reader.close();
    closeSync(writer);
  }
}

async function keysAfterRestart(cluster: Cluster): Promise<string[]> {
  await cluster.disk('n1', { type: 'ok' });
  await cluster.restart('n1');
  await cluster.waitForReady(waitTimeoutMs);
  return (await withClient(cluster, 'n1', (client) => client.keys('*'))).sort();
}

for (const flush of [false, true]) {
  test(`a node keeps writing and starting new log segments while the libuv thread pool is blocked (fsync enabled: ${flush})`, async (t) => {
    await using cluster = await startCluster({ nodes: 1, flush });
    const snapshotIndex = () => cluster.view().nodes[0]?.report?.snapshotIndex ?? 0;
    await withBusyPool(t, async () => {
      // Write 80 MiB, because a node starts a snapshot after 64 MiB.
      for (let count = 0; count < 80; count += 1)
        await write(cluster, 'n1', 'key', 'x'.repeat(2 ** 20));
      assert.ok(readdirSync(join(cluster.dataDir, 'n1', 'raft-log', 'segments')).length >= 20);
      assert.equal(snapshotIndex(), 0);
    });
    await cluster.waitFor(() => snapshotIndex() > 0, {
      timeoutMs: waitTimeoutMs,
      what: 'the snapshot',
    });
    await cluster.kill('n1');
    assert.deepEqual(await keysAfterRestart(cluster), ['key']);
  });

  test(`a node loses writes in a crash if its disk fakes fsync, and stops if its disk fills or fails (fsync enabled: ${flush})`, async () => {
    await using cluster = await startCluster({ nodes: 1, flush });
    for (const fault of [
      { type: 'ok' },
      { type: 'slow', delayMs: 5 },
      { type: 'lying' },
    ] as const) {
      await cluster.disk('n1', fault);
      await write(cluster, 'n1', fault.type, '1');
    }
    await cluster.kill('n1');
    assert.deepEqual(await keysAfterRestart(cluster), ['ok', 'slow']);
    const node = () => cluster.view().nodes[0];
    for (const type of ['full', 'failing'] as const) {
      await cluster.disk('n1', { type });
      await assert.rejects(write(cluster, 'n1', type, '1'));
      await cluster.waitFor(() => node()?.state === 'dead', {
        timeoutMs: waitTimeoutMs,
        what: 'the stop',
      });
      assert.match(node()?.error ?? '', /the disk failed a write/);
      assert.deepEqual(await keysAfterRestart(cluster), ['ok', 'slow']);
    }
  });
}
