/**
 * Tests that a store abandons a node's own snapshot when it cannot write it, and keeps the log and
 * the previous snapshot.
 */

import assert from 'node:assert/strict';
import fs, { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { Entry, LogIndex } from '../../../src/core/raft/index.ts';
import { ByteWriter } from '../../../src/node/codec/index.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import type { DiskStore } from '../../../src/node/storage/disk-store.ts';
import { encodePersist } from '../../../src/node/storage/log/encoded-persist.ts';
import { hasRoomFor } from '../../../src/node/storage/snapshots/headroom.ts';
import { databaseBytesMax } from '../../../src/node/storage/snapshots/snapshot-slots.ts';
import { replaceBuiltIn } from '../../engines/cluster/fakes.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import { countCalls } from './count-calls.ts';
import {
  crashImage,
  dataOptions,
  entries,
  hardState,
  logWrite,
  point,
  snapshotWrites,
  withData,
} from './fixtures.ts';

function snapshotAt(index: number) {
  const pieces = ['x'.repeat(databaseBytesMax), `of ${index}`, 'more', 'last'];
  return snapshotWrites(point(index, 1), pieces, point(index, 1));
}

/** Opens a store with nine entries and a snapshot of index 2. */
async function open(t: TestContext) {
  const folder = join(temporaryFolder(t), 'n1');
  const data = await DataFolder.open(dataOptions(folder));
  atEnd(t, () => data.close());
  for (const write of [logWrite(hardState(1), entries(1, 9, 1)), ...snapshotAt(2)])
    await data.store.persist(write);
  return { folder, store: data.store };
}

/** Writes one chunk of a snapshot at index 5. The snapshot is marked optional, so the store may abandon it. */
function writeChunk(store: DiskStore, number: number, log: Entry[] = []) {
  const snapshot = snapshotAt(5)[number]?.snapshot;
  assert.ok(snapshot);
  const write = { ...logWrite(null, log), snapshot: { ...snapshot, isOptional: true } };
  return store.persistEncoded(encodePersist(new ByteWriter(), write));
}

async function secondChunkOf(store: DiskStore, index: number) {
  return (await store.readSnapshotChunk(index as LogIndex, 1))?.data;
}

function reportLowSpaceOnce(t: TestContext): void {
  countCalls(t, 'statfsSync').mockImplementationOnce(() => ({
    blocks: 999,
    bavail: 9,
    bsize: 4096,
  }));
}

const failures: Record<string, (t: TestContext, store: DiskStore) => unknown> = {
  'running low on disk space': reportLowSpaceOnce,
  'a failed write': (t) => failCalls(t, { call: 'writeSync', code: 'EIO', path: /./, times: 1 }),
  'a simulated disk failure': (_, store) => store.setFault({ type: 'failing' }),
};

for (const [what, fail] of Object.entries(failures)) {
  test(`after ${what}, a partly written snapshot is deleted and the next snapshot succeeds`, async (t) => {
    const { folder, store } = await open(t);
    const before = await store.load();
    const file = join(folder, 'raft-log', 'snapshot-0.chunks');
    for (const number of [0, 1, 2]) assert.equal(await writeChunk(store, number), null);
    assert.ok(existsSync(file));
    fail(t, store);
    assert.equal(await writeChunk(store, 3), 'failed');
    assert.ok(!existsSync(file));
    const dropped = dataOptions(crashImage(folder, `${folder}-dropped`));
    assert.deepEqual(await withData(dropped, (data) => data.store.load()), before);
    store.setFault({ type: 'ok' });
    for (const write of snapshotAt(7)) await store.persist(write);
    const later = dataOptions(crashImage(folder, `${folder}-later`));
    assert.equal(await withData(later, (data) => secondChunkOf(data.store, 7)), 'of 7');
  });
}

test('a write of log entries and a snapshot chunk never silently drops the entries when disk space runs out', async (t) => {
  const { store } = await open(t);
  reportLowSpaceOnce(t);
  assert.equal(await writeChunk(store, 0, entries(10, 1, 1)), 'failed');
  assert.deepEqual((await store.load()).entries, entries(3, 8, 1));
  store.setFault({ type: 'full' });
  await assert.rejects(writeChunk(store, 0, entries(11, 1, 1)), { code: 'LETO_DISK_FAILED' });
});

test('the previous snapshot survives a power failure on a disk that ignored fsync and then ran out of space', async (t) => {
  const { store } = await open(t);
  store.setFault({ type: 'lying' });
  for (const write of snapshotAt(3)) await store.persist(write);
  reportLowSpaceOnce(t);
  assert.equal(await writeChunk(store, 0), 'failed');
  await store.discardUnsynced();
  assert.equal(await secondChunkOf(store, 2), 'of 2');
});

test('an optional snapshot must leave 1 MiB free, unless the file system reports no size', (t) => {
  const statfs = countCalls(t, 'statfsSync');
  statfs.mockImplementation(() => ({ blocks: 999, bavail: 257, bsize: 4096 }));
  assert.deepEqual([hasRoomFor('.', 4096), hasRoomFor('.', 4097)], [true, false]);
  for (const report of [
    () => ({ blocks: 0, bavail: 0, bsize: 4096 }),
    () => assert.fail('unsupported'),
  ]) {
    statfs.mockImplementation(report);
    assert.equal(hasRoomFor('.', 4097), true);
  }
});

test("a leader's snapshot is never dropped: if it cannot be written, the disk has failed", async (t) => {
  const { store } = await open(t);
  store.setFault({ type: 'full' });
  await assert.rejects(store.persist(snapshotAt(5)[0] ?? assert.fail()), {
    code: 'LETO_DISK_FAILED',
  });
});

test("a node's own snapshot is dropped if the thread pool does not answer, but a leader's is not", async (t) => {
  const { store } = await open(t);
  for (const number of [0, 1, 2]) await writeChunk(store, number);
  replaceBuiltIn(t, fs, 'access', () => t.mock.timers.tick(100));
  t.mock.timers.enable({ apis: ['setTimeout'] });
  assert.equal(await writeChunk(store, 3).finally(() => t.mock.timers.reset()), 'busy');
  assert.equal(await secondChunkOf(store, 2), 'of 2');
  for (const write of snapshotAt(7)) await store.persist(write);
  assert.equal(await secondChunkOf(store, 7), 'of 7');
});
