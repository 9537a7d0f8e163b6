/** Kills the thread of a node many times while its disk thread keeps running. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type TestContext, test } from 'node:test';
import { Worker } from 'node:worker_threads';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { Disk } from './disk.ts';
import { dataOptions, entries, withData } from './fixtures.ts';
import type { KillableNodeData } from './killable-node.ts';

const killCount = 200;

/**
 * Every kill happens while a synced write is in flight. In every tenth run, the thread is also stuck in a loop when it
 * is killed.
 */
test(`no confirmed write is lost when a node's thread is killed ${killCount} times`, async (t) => {
  const options = dataOptions(temporaryFolder(t));
  const disk = new Disk(t, options);
  const confirmed = new Int32Array(new SharedArrayBuffer(4));
  for (let incarnation = 1; incarnation <= killCount; incarnation += 1) {
    const confirmedBefore = Atomics.load(confirmed, 0);
    const loaded = await runUntilKilled(t, disk, confirmed, incarnation);
    assert.ok(
      loaded >= confirmedBefore,
      `incarnation ${incarnation}: ${loaded} of ${confirmedBefore}`,
    );
  }
  await disk.close();
  assert.deepEqual(
    disk.reports.map(({ type }) => type),
    ['opened', 'closed'],
  );
  const { entries: log } = await withData(options, ({ store }) => store.load());
  assert.ok(log.length >= Atomics.load(confirmed, 0) && log.length > killCount);
  assert.deepEqual(log, entries(1, log.length, 1));
});

/** Starts the node's thread and runs it until it is killed. Resolves with the last log index that it loaded from disk. */
async function runUntilKilled(
  t: TestContext,
  disk: Disk,
  confirmed: Int32Array,
  incarnation: number,
): Promise<number> {
  const port = disk.attach();
  const hangs = incarnation % 10 === 0;
  const writesMax = 1 + (incarnation % 7);
  const workerData: KillableNodeData = {
    port,
    confirmed,
    incarnation,
    hangAfter: hangs ? writesMax : Number.POSITIVE_INFINITY,
  };
  const url = new URL('./killable-node.ts', import.meta.url);
  const node = endWithTest(t, new Worker(url, { workerData, transferList: [port] }));
  const exit = once(node, 'exit');
  const [loaded] = (await once(node, 'message')) as [number];
  for (let writes = 0; writes < writesMax; writes += 1) await once(node, 'message');
  await node.terminate();
  await exit;
  return loaded;
}
