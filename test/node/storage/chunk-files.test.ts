/**
 * Tests snapshots that are too large for LevelDB alone and continue in a chunk file: kills, lying
 * disks, damage, backups and disk usage.
 */

import assert from 'node:assert/strict';
import { readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { LogIndex } from '../../../src/core/raft/index.ts';
import type { DataFolder } from '../../../src/node/storage/data-folder.ts';
import {
  chunkKey,
  databaseName,
  openDatabase,
} from '../../../src/node/storage/leveldb/database.ts';
import { chunkFileNames } from '../../../src/node/storage/snapshots/chunk-files.ts';
import { databaseBytesMax } from '../../../src/node/storage/snapshots/snapshot-slots.ts';
import { verifyFolder } from '../../../src/node/storage/verify/verify-folder.ts';
import { visitState } from '../../../src/node/storage/verify/visit-state.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import {
  crashImage,
  dataOptions,
  entries,
  hardState,
  logWrite,
  point,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.ts';
import { writtenOnce } from './written-once.ts';

/**
 * Returns the chunks of a large snapshot. The first is as large as the part that LevelDB stores, so the `filed` chunks
 * go to a separate file.
 */
function large(...filed: string[]): string[] {
  return ['x'.repeat(databaseBytesMax), ...filed];
}

const first = large('one', 'two', 'three');

async function install({ store }: DataFolder, index: number, pieces: readonly string[]) {
  for (const write of snapshotWrites(point(index, 1), pieces)) await store.persist(write);
}

async function piecesOf({ store }: DataFolder): Promise<string[]> {
  const { index } = (await store.load()).snapshot;
  const pieces: string[] = [];
  for (;;) {
    const chunk = await store.readSnapshotChunk(index, pieces.length);
    if (!chunk) return pieces;
    pieces.push(chunk.data);
  }
}

/**
 * Creates a data folder that holds the snapshot `first` at log index 1. The store alternates between two snapshot
 * slots, and this one is in slot 1.
 */
const copyOfFirst = writtenOnce(async (t) => {
  const folder = join(temporaryFolder(t), 'n1');
  const options = dataOptions(folder);
  await withData(options, async (data) => {
    await data.store.persist(logWrite(hardState(1), []));
    await install(data, 1, first);
  });
  return folder;
});

async function withFirst(t: TestContext) {
  const folder = await copyOfFirst(t);
  return {
    folder,
    options: dataOptions(folder),
    file: join(folder, databaseName, chunkFileNames[1]),
  };
}

test('a kill while a large snapshot is being written leaves the last complete snapshot readable', async (t) => {
  const { folder, options } = await withFirst(t);
  await withData(options, async (data) => {
    let current = first;
    for (const [at, pieces] of [large('four', 'five', 'six'), large('seven', 'eight')].entries()) {
      for (const write of snapshotWrites(point(2 + at, 1), pieces)) {
        await data.store.persist(write);
        if (write.snapshot?.install) current = pieces;
        const image = crashImage(folder, join(temporaryFolder(t), 'image'));
        assert.deepEqual(await withData(dataOptions(image), piecesOf), current);
      }
    }
  });
});

test('the last synced snapshot is still readable after the disk loses newer, unsynced snapshots', async (t) => {
  const { options } = await withFirst(t);
  await withData(options, async (data) => {
    data.store.setFault({ type: 'lying' });
    await install(data, 2, ['small']);
    await install(data, 3, large('other'));
    assert.deepEqual(await piecesOf(data), large('other'));
    await data.store.discardUnsynced();
    assert.deepEqual(await piecesOf(data), first);
  });
});

const damages: Readonly<Record<string, (file: string) => void>> = {
  'is missing': (file) => rmSync(file),
  'is truncated': (file) => truncateSync(file, statSync(file).size - 1),
  'has a wrong byte': (file) => writeFileSync(file, readFileSync(file).fill(0, 5, 6)),
  'has a huge length prefix': (file) => writeFileSync(file, readFileSync(file).fill(0xff, 0, 4)),
};

for (const [what, damage] of Object.entries(damages)) {
  test(`a snapshot whose chunk file ${what} is rejected with an error that names the file`, async (t) => {
    const { folder, options, file } = await withFirst(t);
    damage(file);
    const refusal = { code: 'LETO_DATA_DAMAGED', message: /snapshot-1\.chunks/ };
    await assert.rejects(verifyFolder(folder), refusal);
    await assert.rejects(withData(options, piecesOf), refusal);
  });
}

test('a backup reads all of a large snapshot that is split between LevelDB and a separate file', async (t) => {
  const { folder } = await withFirst(t);
  const taken: unknown[] = [];
  await visitState(folder, { takeChunk: (...chunk) => taken.push(chunk), takeEntry: () => {} });
  assert.deepEqual(
    taken,
    first.map((data) => [data, data === 'three']),
  );
});

test('a large snapshot that an earlier version stored entirely in LevelDB can be read and replaced', async (t) => {
  const { folder, options, file } = await withFirst(t);
  rmSync(file);
  const database = await openDatabase(join(folder, databaseName), { createIfMissing: false });
  for (const [number, piece] of first.entries())
    await database.put(chunkKey({ slot: 1, number }), Buffer.from(piece));
  await database.close();
  await withData(options, async (data) => {
    assert.deepEqual(await piecesOf(data), first);
    for (const index of [2, 3]) await install(data, index, large('new'));
  });
  assert.deepEqual(await withData(options, piecesOf), large('new'));
});

test('the file for snapshot data that does not fit in LevelDB shrinks with the snapshot, and is deleted when no longer needed', async (t) => {
  const { options, file } = await withFirst(t);
  await withData(options, async (data) => {
    await install(data, 2, large('a'));
    assert.equal(statSync(file).size, 5);
    await install(data, 3, ['small']);
    assert.throws(() => statSync(file), { code: 'ENOENT' });
    await install(data, 4, first);
  });
  assert.deepEqual(await withData(options, piecesOf), first);
});

test('a partly written snapshot file is deleted on startup, and the previous snapshot is kept', async (t) => {
  const { folder, options } = await withFirst(t);
  await withData(options, async ({ store }) => {
    for (const write of snapshotWrites(point(2, 1), first).slice(0, -1)) await store.persist(write);
  });
  assert.deepEqual(await withData(options, piecesOf), first);
  assert.throws(() => statSync(join(folder, databaseName, chunkFileNames[0])), { code: 'ENOENT' });
});

test('after the disk loses an unsynced snapshot, the next snapshot survives a restart', async (t) => {
  const { options } = await withFirst(t);
  await withData(options, async (data) => {
    await install(data, 2, large('second'));
    await install(data, 3, large('third'));
    data.store.setFault({ type: 'lying' });
    await install(data, 4, large('lost'));
    await data.store.discardUnsynced();
    data.store.setFault({ type: 'ok' });
    await install(data, 4, large('fourth'));
  });
  assert.deepEqual(await withData(options, piecesOf), large('fourth'));
});

test('a chunk or a log entry that is damaged while the store is open is not handed out', async (t) => {
  const { folder, options, file } = await withFirst(t);
  await withData(options, async (data) => {
    await data.store.persist(logWrite(null, entries(2, 1, 1, 'two')));
    for (const [path, message] of [
      [file, /checksum of a chunk/],
      [segmentIn(folder, 1), /checksum of a run/],
    ] as const) {
      writeFileSync(path, readFileSync(path, 'latin1').replace('two', 'too'), 'latin1');
      await assert.rejects(piecesOf(data), { code: 'LETO_DATA_DAMAGED', message });
    }
  });
});

test('a restart ignores the chunks that a longer snapshot has left at the end of a reused file', async (t) => {
  const options = dataOptions(temporaryFolder(t));
  await withData(options, async ({ store }) => {
    await store.persist(logWrite(hardState(1), []));
    for (const [at, filed] of ['abc', 'def', 'gh'].entries())
      for (const write of snapshotWrites(point(at + 1, 1), ['x'.repeat(300_000), ...filed]))
        await store.persist(write);
  });
  const last = await withData(options, ({ store }) => store.readSnapshotChunk(3 as LogIndex, 2));
  assert.deepEqual([last?.data, last?.isLast], ['h', true]);
});
