/**
 * Tests that user values which look like log or LevelDB records are not read as records, and that
 * real damage is still rejected.
 */

import assert from 'node:assert/strict';
import { readFileSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { DiskStore } from '../../../src/node/storage/disk-store.ts';
import { logPathsIn } from '../../../src/node/storage/leveldb/database-files.ts';
import { RecordEncoder, storeMarkOf } from '../../../src/node/storage/log/log-record.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import {
  beforeWrite,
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

function load(folder: string) {
  return withData(dataOptions(folder), ({ store }) => store.load());
}

/** Runs `write` on a new store, and returns a copy of its folder as a kill would leave it. */
function killedAfter(t: TestContext, write: (store: DiskStore, folder: string) => Promise<void>) {
  const folder = join(temporaryFolder(t), 'n1');
  return withData(dataOptions(folder), async ({ store }) => {
    await write(store, folder);
    return crashImage(folder, `${folder}-killed`);
  });
}

function append(store: DiskStore, value = ''): Promise<void> {
  return store.persist(logWrite(hardState(1), entries(store.records + 1, 1, 1, value)));
}

async function install(store: DiskStore, state: string): Promise<void> {
  const last = point(store.records, 1);
  for (const write of snapshotWrites(last, [state], last)) await store.persist(write);
}

/**
 * Returns a value full of fake records, at every alignment, with the store's magic number and a
 * record number slightly ahead of the real one.
 */
function forgedValue({ storeId }: DiskStore, length: number): string {
  const write = { hardState: hardState(9), runs: [] };
  const { bytes } = new RecordEncoder(storeMarkOf(storeId)).encode(
    { number: 20, checksum: 0 },
    write,
  );
  return ''.padEnd(length, Buffer.from(bytes).toString('latin1').padEnd(41));
}

function databaseLogIn(folder: string): string {
  return logPathsIn(join(folder, 'raft-log')).at(-1) ?? '';
}

function change(path: string, edit: (bytes: Buffer) => Buffer): void {
  writeFileSync(path, edit(readFileSync(path)));
}

test('a restart does not mistake old user values in a reused segment file for log records, even if they imitate records', async (t) => {
  const folder = join(temporaryFolder(t), 'n1');
  await withData(dataOptions(folder), async ({ store }) => {
    for (const length of [200_000, 1e6, 4e6, 1e6]) await append(store, forgedValue(store, length));
    await install(store, 'state');
  });
  const killed = await withData(dataOptions(folder), async ({ store }) => {
    await append(store, 'x'.repeat(3.5e6));
    assert.ok(readFileSync(segmentIn(folder, 5)).includes(forgedValue(store, 999), 0, 'latin1'));
    const interrupt = beforeWrite(folder);
    await append(store);
    return interrupt(crashImage(folder, `${folder}-killed`));
  });
  for (const each of [folder, killed]) {
    const state = await load(each);
    assert.deepEqual(
      [state.hardState, state.entries.map(({ index }) => index)],
      [hardState(1), [5, 6]],
    );
  }
});

for (const [part, from] of [
  ['header', 0],
  ['entries', 4096],
] as const) {
  test(`user values that look like log records are not loaded when a torn write damages the ${part} of the enclosing record`, async (t) => {
    const killed = await killedAfter(t, async (store, folder) => {
      const interrupt = beforeWrite(folder);
      await append(store, forgedValue(store, 20_000));
      interrupt(folder);
    });
    change(segmentIn(killed, 1), (bytes) => bytes.fill(0, from, from + 512));
    assert.deepEqual((await load(killed)).entries, []);
  });
}

test('a damaged log record is not mistaken for a torn write if a valid record follows it', async (t) => {
  const killed = await killedAfter(t, async (store, folder) => {
    const interrupt = beforeWrite(folder);
    for (const value of ['x'.repeat(999), '']) await append(store, value);
    interrupt(folder);
  });
  change(segmentIn(killed, 1), (bytes) => bytes.fill(0, 500, 501));
  await assert.rejects(load(killed), /record 1 .* is damaged, and record 2 follows/);
});

test("recovery from a half-written snapshot does not mistake the snapshot's data for LevelDB records", async (t) => {
  const killed = await killedAfter(t, async (store, folder) => {
    await append(store);
    const interrupt = beforeWrite(folder);
    await install(store, readFileSync(databaseLogIn(folder), 'latin1').repeat(20));
    interrupt(folder);
  });
  const log = databaseLogIn(killed);
  truncateSync(log, statSync(log).size - 200);
  const state = await load(killed);
  assert.deepEqual([state.snapshot.index, state.entries], [0, entries(1, 1, 1)]);
});

test('a damaged LevelDB record header is not mistaken for a torn write if later writes follow it', async (t) => {
  let headerAt = 0;
  const killed = await killedAfter(t, async (store, folder) => {
    headerAt = statSync(databaseLogIn(folder)).size;
    for (const state of ['one', 'two']) {
      await append(store);
      await install(store, state);
    }
  });
  change(databaseLogIn(killed), (bytes) => bytes.fill(0, headerAt, headerAt + 7));
  await assert.rejects(load(killed), /holds only 0 of its 2 batches/);
  change(markIn(killed), (bytes) => bytes.fill(0));
  await assert.rejects(load(killed), /a damaged write with later writes after it/);
});
