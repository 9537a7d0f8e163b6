/**
 * Tests how DiskStore writes its segments: the cost of one write, and how segments are created and
 * reused.
 */

import assert from 'node:assert/strict';
import { existsSync, fstatSync, readdirSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { mock, type TestContext, test } from 'node:test';
import { Level } from 'level';
import { beforeLog, type LogIndex } from '../../../src/core/raft/index.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import type { DiskStore } from '../../../src/node/storage/disk-store.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import { countCalls } from './count-calls.ts';
import {
  crashImage,
  dataOptions,
  entries,
  hardState,
  logWrite,
  markIn,
  point,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.ts';

const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

async function openNew(t: TestContext): Promise<{ folder: string; data: DataFolder }> {
  const folder = join(temporaryFolder(t), 'n1');
  return { folder, data: await DataFolder.open(dataOptions(folder)) };
}

test('each log write costs one sync of the segment file and no LevelDB write', async (t) => {
  const { folder, data } = await openNew(t);
  const writes = countCalls(t, 'writeSync');
  const marks = new Set<string>();
  let syncs = 0;
  countCalls(t, 'fdatasyncSync').mockImplementation((fd: number) => {
    // Count only syncs of the segment file. The file that counts synced writes (synced.mark) has its own sync once a
    // second.
    if (fstatSync(fd).ino !== statSync(segmentIn(folder, 1)).ino) return;
    syncs += 1;
    assert.equal(writes.callCount() % 2, 1, 'the mark is written before the sync');
    marks.add(readFileSync(markIn(folder), 'hex'));
  });
  const batch = mock.method(Level.prototype, 'batch');
  t.after(() => batch.mock.restore());
  const { size, blocks } = statSync(segmentIn(folder, 1));
  for (let index = 1; index <= 100; index += 1) {
    await data.store.persist(logWrite(hardState(index), entries(index, 1, index)));
  }
  assert.deepEqual([writes.callCount(), syncs, batch.mock.callCount()], [200, 100, 0]);
  assert.equal(marks.size, 100);
  const after = statSync(segmentIn(folder, 1));
  assert.deepEqual([after.size, after.blocks], [size, blocks], 'the file grew');
  await data.close();
});

test('readLog returns a long log in parts of about 1 MiB', async (t) => {
  const { data } = await openNew(t);
  const pad = 'x'.repeat(kibibyte);
  for (let first = 1; first < 4000; first += 2000) {
    await data.store.persist(logWrite(hardState(1), entries(first, 2000, 1, pad)));
  }
  const { runs } = data.store.readLog(beforeLog);
  assert.ok(runs.length >= mebibyte && runs.length <= 1.25 * mebibyte, `${runs.length}`);
  assert.equal((await data.store.load()).entries.length, 4000);
  await data.close();
});

/** Appends `count` entries of 1 MiB, one per write, and returns the next index. */
async function fill(store: DiskStore, first: number, count: number): Promise<number> {
  for (let index = first; index < first + count; index += 1) {
    await store.persist(logWrite(hardState(1), entries(index, 1, 1, 'x'.repeat(mebibyte))));
  }
  return first + count;
}

function segmentsIn(folder: string): string[] {
  return readdirSync(join(folder, 'raft-log', 'segments')).sort();
}

test('log segment files are reused after a snapshot, and their old entries do not reappear after a crash', async (t) => {
  const { folder, data } = await openNew(t);
  let next = 1;
  for (let round = 1; round <= 3; round += 1) {
    next = await fill(data.store, next, 9);
    const last = point(next - 1, 1);
    for (const write of snapshotWrites(last, ['state'], last)) await data.store.persist(write);
    await data.store.persist(logWrite(null, entries(next, 1, 1)));
    next += 1;
    const image = crashImage(folder, `${folder}-${round}`);
    const state = await withData(dataOptions(image), ({ store }) => store.load());
    assert.deepEqual(state.entries, entries(next - 1, 1, 1));
  }
  await data.close();
  const names = segmentsIn(folder);
  // Without reuse, only the current segment and one spare would be left.
  assert.ok(names.length > 2 && names.length <= 5, names.join());
  assert.ok(!existsSync(segmentIn(folder, 1)));
  const megabytes = names.map((name) => statSync(join(folder, 'raft-log/segments', name)).size);
  assert.deepEqual(new Set(megabytes), new Set([4 * mebibyte]));
});

test('an entry larger than a segment enlarges only the segment that holds it', async (t) => {
  const { folder, data } = await openNew(t);
  const large = entries(2, 1, 1, 'x'.repeat(5 * mebibyte));
  const log = [...entries(1, 1, 1), ...large, ...entries(3, 1, 1)];
  for (const entry of log) await data.store.persist(logWrite(hardState(1), [entry]));
  assert.deepEqual((await data.store.load()).entries, log);
  await data.close();
  const sizes = [1, 2, 3].map((number) => statSync(segmentIn(folder, number)).size / mebibyte);
  assert.deepEqual([sizes[0], sizes[2]], [0.25, 4]);
  assert.ok((sizes[1] ?? 0) > 5);
  assert.deepEqual((await withData(dataOptions(folder), ({ store }) => store.load())).entries, log);
});

test('an empty segment takes an entry of any size, and a close waits until the next segment is prepared', async (t) => {
  const folder = temporaryFolder(t);
  await withData(dataOptions(folder), async ({ store }) => {
    await store.persist(logWrite(hardState(1), entries(1, 1, 1, 'x'.repeat(300 * kibibyte))));
    // Closing LevelDB takes long enough to hide a missing wait, so leave that for later.
    t.mock.method(Level.prototype, 'close', async () => {}, { times: 1 });
    await store.close();
    assert.equal(statSync(segmentIn(folder, 2)).size, mebibyte);
  });
  assert.ok(statSync(segmentIn(folder, 1)).size > 300 * kibibyte);
});

test('a segment that has lost only its unused end is still damage, also after a restart', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  await withData(options, async ({ store }) => {
    await store.persist(logWrite(hardState(1), []));
    await store.persist(logWrite(null, entries(1, 1, 1, 'x'.repeat(300 * kibibyte))));
  });
  await withData(options, async () => {});
  truncateSync(segmentIn(options.folder, 2), mebibyte - 1);
  await assert.rejects(
    withData(options, async () => {}),
    /00000002\.segment is cut short/,
  );
});

test('entries overwritten by a new leader do not reappear when the log is read', async (t) => {
  const { folder, data } = await openNew(t);
  await data.store.persist(logWrite(hardState(1), entries(1, 9, 1)));
  await data.store.persist(logWrite(hardState(2), entries(4, 1, 2)));
  await data.store.persist(logWrite(hardState(3), entries(3, 1, 3)));
  const expected = [...entries(1, 2, 1), ...entries(3, 1, 3)];
  assert.deepEqual((await data.store.load()).entries, expected);
  await data.close();
  const state = await withData(dataOptions(folder), ({ store }) => store.load());
  assert.deepEqual(state.entries, expected);
});

test('entries replaced by a snapshot from the leader do not reappear after a restart', async (t) => {
  const { folder, data } = await openNew(t);
  await data.store.persist(logWrite(hardState(1), entries(1, 9, 1)));
  for (const write of snapshotWrites(point(5, 1), ['state'])) await data.store.persist(write);
  const image = crashImage(folder, `${folder}-killed`);
  await data.store.persist(logWrite(hardState(2), entries(6, 1, 2)));
  await data.close();
  const killed = await withData(dataOptions(image), ({ store }) => store.load());
  assert.deepEqual([killed.entries, killed.hardState], [[], hardState(1)]);
  const { entries: log } = await withData(dataOptions(folder), ({ store }) => store.load());
  assert.deepEqual(log, entries(6, 1, 2));
});

test("a node's own snapshot after a restart does not bring back the log that a leader's snapshot replaced", async (t) => {
  const options = dataOptions(temporaryFolder(t));
  for (const writes of [
    [logWrite(hardState(1), entries(1, 2, 1)), ...snapshotWrites(point(5, 1), ['sent'])],
    [logWrite(null, entries(6, 2, 1)), ...snapshotWrites(point(6, 1), ['own'], point(6, 1))],
  ])
    await withData(options, async ({ store }) => {
      for (const write of writes) await store.persist(write);
    });
  assert.deepEqual(
    (await withData(options, ({ store }) => store.load())).entries,
    entries(7, 1, 1),
  );
});

test('the disk store rejects a log write while another is still in progress', async (t) => {
  const { data } = await openNew(t);
  data.store.setFault({ type: 'slow', delayMs: 1 });
  const write = data.store.persist(logWrite(hardState(1), entries(1, 1, 1)));
  const second = data.store.persist(logWrite(null, entries(2, 1, 1)));
  await assert.rejects(second, { code: 'LETO_ASSERTION' });
  await write;
  assert.deepEqual((await data.store.load()).entries, entries(1, 1, 1));
  assert.equal(await data.store.readSnapshotChunk(0 as LogIndex, 0), null);
  await data.close();
});
