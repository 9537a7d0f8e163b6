/** Deletes the `*.log` files of a data folder, as clean-up jobs and `.gitignore` files do. */

import assert from 'node:assert/strict';
import { globSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { DiskStore } from '../../../src/node/storage/disk-store.ts';
import { verifyFolder } from '../../../src/node/storage/index.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import {
  crashImage,
  dataOptions,
  fileListing,
  hardState,
  logWrite,
  point,
  snapshotWrites,
  withData,
} from './fixtures.ts';

function deleteLogs(folder: string): void {
  for (const name of globSync('**/*.log', { cwd: folder })) rmSync(join(folder, name));
}

async function install(store: DiskStore, index: number, state = 'state'): Promise<void> {
  await store.persist(logWrite(hardState(1), []));
  for (const write of snapshotWrites(point(index, 1), [state])) await store.persist(write);
}

function snapshotIndexIn(folder: string): Promise<number> {
  return withData(dataOptions(folder), async ({ store }) => (await store.load()).snapshot.index);
}

test('a stopped node loses nothing if its *.log files are deleted, and the offline check changes no file', async (t) => {
  const folder = temporaryFolder(t);
  for (const index of [1, 2]) {
    await withData(dataOptions(folder), ({ store }) => install(store, index));
    deleteLogs(folder);
    const files = fileListing(folder);
    assert.equal((await verifyFolder(folder)).snapshot.lastIncluded.index, index);
    assert.deepEqual(fileListing(folder), files);
    assert.equal(await snapshotIndexIn(folder), index);
    deleteLogs(folder);
    assert.equal(await snapshotIndexIn(folder), index);
  }
});

test('a running node loses nothing if its *.log files are deleted, and keeps one link while LevelDB changes logs', async (t) => {
  const folder = join(temporaryFolder(t), 'n1');
  const links = new Set<string>();
  await withData(dataOptions(folder), async (data) => {
    // LevelDB begins a new log after 4 MiB.
    for (let index = 1; index <= 25; index += 1) {
      await install(data.store, index, 'x'.repeat(200_000));
      links.add(globSync('raft-log/*.kept', { cwd: folder }).join());
      if (index === 1) deleteLogs(folder);
      data.checkInPlace();
      if (index === 2) crashImage(folder, `${folder}-killed`);
    }
  });
  assert.match([...links].join(' '), /^raft-log.\d+\.kept raft-log.\d+\.kept$/);
  assert.deepEqual(
    [await snapshotIndexIn(`${folder}-killed`), await snapshotIndexIn(folder)],
    [2, 25],
  );
});

test('a node runs on a file system without hard links, and then refuses data that has lost its *.log file', async (t) => {
  const folder = temporaryFolder(t);
  failCalls(t, { call: 'linkSync', code: 'EPERM', path: /\.log$/ });
  await withData(dataOptions(folder), ({ store }) => install(store, 1));
  deleteLogs(folder);
  await assert.rejects(snapshotIndexIn(folder), { code: 'LETO_DATA_DAMAGED' });
});
