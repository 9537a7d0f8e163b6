/**
 * Replaces a node's open data folder with an older copy, which POSIX systems allow. The node must
 * never modify that copy.
 */

import assert from 'node:assert/strict';
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import type { DiskStore } from '../../../src/node/storage/disk-store.ts';
import { verifyFolder } from '../../../src/node/storage/index.ts';
import { segmentBytesMin } from '../../../src/node/storage/log/segment-file.ts';
import { databaseBytesMax } from '../../../src/node/storage/snapshots/snapshot-slots.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import {
  dataOptions,
  entries,
  fileListing,
  hardState,
  logWrite,
  point,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.ts';
import { replacements } from './replacements.ts';

const replaced = { code: 'LETO_DISK_FAILED', message: /^\S+ was deleted, moved or replaced/ };

/**
 * Opens a data folder that has a backup copy. `putBack` moves the copy into place and returns a
 * listing of its files.
 */
async function openWithCopy(t: TestContext, replace: (copy: string, folder: string) => void) {
  const root = temporaryFolder(t);
  const [folder, copy] = [join(root, 'n1'), join(root, 'copy')];
  await withData(dataOptions(folder), (data) => data.store.persist(logWrite(hardState(1), [])));
  cpSync(folder, copy, { recursive: true });
  const data = await DataFolder.open(dataOptions(folder));
  atEnd(t, () => data.close({ keepsIdentity: true }));
  const putBack = () => {
    replace(copy, folder);
    return fileListing(folder);
  };
  return { folder, data, putBack };
}

async function snapshot(store: DiskStore, pieces: readonly string[]): Promise<void> {
  for (const write of snapshotWrites(point(5, 2), pieces)) await store.persist(write);
}

const refusedWrites: Record<string, (store: DiskStore) => Promise<unknown>> = {
  'a new segment': (store) =>
    store.persist(logWrite(null, entries(1, 1, 2, 'x'.repeat(segmentBytesMin)))),
  'a snapshot in LevelDB': (store) => snapshot(store, ['small']),
  'a snapshot in a chunk file': (store) => snapshot(store, ['x'.repeat(databaseBytesMax), 'filed']),
};

for (const [how, replace] of Object.entries(replacements)) {
  test(`if an open data folder is replaced with a copy (${how}), the store detects this and leaves the copy intact`, async (t) => {
    const { folder, data, putBack } = await openWithCopy(t, replace);
    await data.store.persist(logWrite(hardState(2), []));
    const image = putBack();
    assert.throws(() => data.checkInPlace(), replaced);
    await data.close();
    assert.deepEqual(fileListing(folder), image);
    await verifyFolder(folder);
  });

  for (const [what, write] of Object.entries(refusedWrites)) {
    test(`if an open data folder is replaced with a copy (${how}), writing ${what} fails`, async (t) => {
      const { folder, data, putBack } = await openWithCopy(t, replace);
      await data.store.persist(logWrite(hardState(2), []));
      const image = putBack();
      await assert.rejects(write(data.store), replaced);
      await data.close();
      assert.deepEqual(fileListing(folder), image);
    });
  }

  test(`closing a data folder that was replaced with a copy while open (${how}) creates no log file in the copy`, async (t) => {
    const { folder, data, putBack } = await openWithCopy(t, replace);
    const overHalf = 'x'.repeat(segmentBytesMin * 0.6);
    await data.store.persist(logWrite(hardState(2), entries(1, 1, 2, overHalf)));
    assert.equal(existsSync(segmentIn(folder, 2)), false);
    const image = putBack();
    await data.close();
    assert.deepEqual(fileListing(folder), image);
  });

  for (const end of ['flush', 'discardUnsynced', 'close'] as const) {
    test(`if an open data folder is replaced with a copy (${how}), ${end}() leaves the copy unchanged despite unsynced writes`, async (t) => {
      const { folder, data, putBack } = await openWithCopy(t, replace);
      await data.store.persist(logWrite(hardState(2), []));
      data.store.setFault({ type: 'lying' });
      await data.store.persist(logWrite(hardState(3), []));
      const image = putBack();
      if (end !== 'close') await assert.rejects(data.store[end](), replaced);
      await data.close();
      assert.deepEqual(fileListing(folder), image);
    });
  }
}
