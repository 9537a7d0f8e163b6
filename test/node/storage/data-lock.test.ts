/**
 * Tests that a node's data has a single owner, and that a rejected attempt to open it does not
 * disturb that owner. Whole clusters and copies of the package are tested in
 * programs/library/data-lock.slow.test.ts.
 */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { Server } from 'node:net';
import { dirname, join, relative, sep } from 'node:path';
import { mock, type TestContext, test } from 'node:test';
import { Worker } from 'node:worker_threads';
import { Level } from 'level';
import { assertPresent } from '../../../src/core/base/index.ts';
import type { Persist } from '../../../src/core/raft/index.ts';
import { claimFolder } from '../../../src/node/platform/index.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import { DiskStore } from '../../../src/node/storage/disk-store.ts';
import {
  deleteUnusedData,
  verifyFolder,
  visitState,
  whileUnused,
} from '../../../src/node/storage/index.ts';
import { openDatabase } from '../../../src/node/storage/leveldb/database.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import {
  dataOptions,
  entries,
  fileListing,
  hardState,
  logWrite,
  point,
  snapshotWrites,
  withData,
} from './fixtures.ts';
import { isLevelLocked } from './level-lock.ts';
import { startWriter } from './start-writer.ts';

const locked = { code: 'LETO_DATA_LOCKED' };

function newFolder(t: TestContext): string {
  return join(temporaryFolder(t), 'parent', 'n1');
}

/** Every operation that needs exclusive access to a node's data. */
const users: readonly ((folder: string) => Promise<unknown>)[] = [
  (folder) => withData(dataOptions(folder), async () => {}),
  (folder) => verifyFolder(folder),
  (folder) => visitState(folder, { takeChunk: () => {}, takeEntry: () => {} }),
  (folder) => whileUnused([folder], async () => {}),
  deleteUnusedData,
];

async function checkRefused(folder: string): Promise<void> {
  await Promise.all(users.map((use) => assert.rejects(use(folder), locked, folder)));
}

test('an open data folder cannot be opened again through another path, and stays locked', async (t) => {
  const folder = newFolder(t);
  const parent = dirname(folder);
  await withData(dataOptions(folder), async () => {
    symlinkSync(folder, `${parent}-link`, 'junction');
    const otherCase = [join(parent, 'N1')].filter((name) => existsSync(name));
    const names = [folder, `${parent}-link`, relative('.', folder), folder + sep, ...otherCase];
    await Promise.all(names.map(checkRefused));
    // Windows does not rename a folder that has open files.
    if (!isWindows) {
      renameSync(parent, `${parent}-renamed`);
      await checkRefused(join(`${parent}-renamed`, 'n1'));
      renameSync(`${parent}-renamed`, parent);
    }
    assert.equal(await isLevelLocked(folder), true);
  });
  assert.equal(await isLevelLocked(folder), false);
});

test('claimFolder locks out other threads, and its lock is released when the owning thread exits', async (t) => {
  const folder = temporaryFolder(t);
  const code = `const { parentPort, workerData: [url, folder] } = require('node:worker_threads');
    parentPort.on('message', () => import(url)
      .then(({ claimFolder }) => claimFolder(folder))
      .then((claim) => parentPort.postMessage(claim !== null)));`;
  const workerData = [new URL('../../../src/node/platform/index.ts', import.meta.url).href, folder];
  const worker = endWithTest(t, new Worker(code, { eval: true, workerData }));
  const claimInWorker = async () => {
    worker.postMessage(null);
    return (await once(worker, 'message'))[0];
  };
  const own = assertPresent(await claimFolder(folder), 'a new folder is claimed');
  assert.equal(await claimInWorker(), false);
  await own.release();
  assert.equal(await claimInWorker(), true);
  assert.equal(await claimFolder(folder), null);
  await worker.terminate();
  await assertPresent(await claimFolder(folder), 'a claim outlives its thread').release();
});

test('a lock on a deleted folder does not block a new folder at the same path', async (t) => {
  const folder = join(temporaryFolder(t), 'data');
  mkdirSync(folder);
  const old = await claimFolder(folder);
  rmSync(folder, { recursive: true });
  mkdirSync(folder);
  const fresh = await claimFolder(folder);
  await Promise.all([old?.release(), fresh?.release()]);
  assert.ok(old && fresh);
});

test("if the socket that locks a data folder cannot be created, LevelDB's own lock still prevents a second open", async (t) => {
  const folder = newFolder(t);
  // macOS locks the folder without a socket, so both locks hold there.
  t.mock.method(Server.prototype, 'listen', () => {
    throw Object.assign(new Error('unknown error'), { code: 'UNKNOWN' });
  });
  await withData(dataOptions(folder), async () => {
    await checkRefused(folder);
    assert.equal(await isLevelLocked(folder), true);
  });
});

test('another process is locked out even after the LevelDB LOCK file is read or deleted', async (t) => {
  const folder = newFolder(t);
  await withData(dataOptions(folder), async () => {
    const lock = join(folder, 'raft-log', 'LOCK');
    if (isWindows) {
      // Windows lets nobody else open the file.
      assert.throws(() => readFileSync(lock), { code: 'EBUSY' });
    } else {
      readFileSync(lock);
      rmSync(lock);
    }
    const before = fileListing(folder);
    const [code] = await once(startWriter(t, dataOptions(folder), { silent: true }), 'exit');
    assert.equal(code, 1);
    assert.deepEqual(fileListing(folder), before);
  });
});

test('exactly one of several concurrent opens of a data folder succeeds', async (t) => {
  const options = dataOptions(newFolder(t));
  for (let round = 1; round <= 2; round += 1) {
    const starts = await Promise.allSettled([1, 2, 3, 4].map(() => DataFolder.open(options)));
    const outcomes = starts.map((each) => (each.status === 'rejected' ? each.reason.code : 'open'));
    for (const each of starts) if (each.status === 'fulfilled') await each.value.close();
    assert.deepEqual(outcomes.sort(), [locked.code, locked.code, locked.code, 'open']);
  }
});

test('a data folder counts as locked while other code in the same process has its LevelDB open', async (t) => {
  const folder = newFolder(t);
  await withData(dataOptions(folder), async () => {});
  endWithTest(t, await openDatabase(join(folder, 'raft-log'), { createIfMissing: false }));
  for (const use of users) await assert.rejects(use(folder), locked);
  assert.equal(await isLevelLocked(folder), true);
});

/** Loads a data folder, to which another store makes `writes` after the check of its files and before LevelDB's lock. */
async function loadAfterRace(folder: string, writes: readonly Persist[]) {
  const native = Level.prototype as unknown as { _open(options: object): Promise<void> };
  const open = mock.method(native, '_open', async function (this: typeof native, options: object) {
    open.mock.restore();
    const other = await DiskStore.open(join(folder, 'raft-log'));
    for (const write of writes) await other.persist(write);
    await other.close();
    return this._open(options);
  });
  return withData(dataOptions(folder), ({ store }) => store.load());
}

test('a node loads log entries that another writer stored while the node was still opening its data folder', async (t) => {
  const folder = newFolder(t);
  await withData(dataOptions(folder), async () => {});
  const state = await loadAfterRace(folder, [logWrite(hardState(1), entries(1, 2, 1))]);
  assert.deepEqual(state.entries, entries(1, 2, 1));
  const compacted = await loadAfterRace(
    folder,
    snapshotWrites(point(1, 1), ['state'], point(1, 1)),
  );
  assert.deepEqual([compacted.snapshot, compacted.entries], [point(1, 1), entries(2, 1, 1)]);
});

test('whileUnused locks the folders that exist for the time of its task, and no longer', async (t) => {
  const folder = newFolder(t);
  await withData(dataOptions(folder), async () => {});
  const task = t.mock.fn(() => checkRefused(folder));
  await whileUnused([`${folder}-missing`, folder], task);
  assert.equal(task.mock.callCount(), 1);
  await verifyFolder(folder);
});
