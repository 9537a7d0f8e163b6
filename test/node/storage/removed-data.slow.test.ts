/** Deletes, moves and replaces the data of a running node, which POSIX systems allow. */

import assert from 'node:assert/strict';
import { cpSync, globSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import { databaseBytesMax } from '../../../src/node/storage/snapshots/snapshot-slots.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { waitTimeoutMs, withClient, write } from '../../engines/cluster/fault-cluster.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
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
import { replacements } from './replacements.ts';

const removed = { code: 'LETO_DISK_FAILED', message: /was deleted, moved or replaced/ };

function replace(path: string): void {
  renameSync(path, `${path}.old`);
  cpSync(`${path}.old`, path, { recursive: true });
}

type Removals = Record<string, (folder: string) => void>;

const logRemovals: Removals = {
  'a deleted folder': (folder) => rmSync(folder, { recursive: true }),
  'a moved folder': (folder) => renameSync(folder, `${folder}.old`),
  'a replaced folder': replace,
  'a moved parent folder': (folder) => renameSync(dirname(folder), `${dirname(folder)}.old`),
  'a replaced parent folder': (folder) => replace(dirname(folder)),
  'a deleted segment': (folder) => rmSync(segmentIn(folder, 1)),
};

const removals: Removals = {
  ...logRemovals,
  'a replaced segment': (folder) => replace(segmentIn(folder, 1)),
  'a deleted node.json': (folder) => rmSync(join(folder, 'node.json')),
  'a deleted snapshot': (folder) => rmSync(join(folder, 'raft-log', 'snapshot-1.chunks')),
  'a LevelDB write-ahead log that was deleted with its link': (folder) => {
    for (const path of globSync('raft-log/*.{log,kept}', { cwd: folder }))
      rmSync(join(folder, path));
  },
};

for (const [what, remove] of Object.entries(removals)) {
  test(`checking a data folder that is in use detects ${what}`, async (t) => {
    const folder = join(temporaryFolder(t), 'cluster', 'n1');
    const data = await DataFolder.open(dataOptions(folder));
    atEnd(t, () => data.close({ keepsIdentity: true }));
    const snapshot = snapshotWrites(point(1, 1), ['x'.repeat(databaseBytesMax), 'filed']);
    for (const each of [logWrite(hardState(1), []), ...snapshot]) await data.store.persist(each);
    data.checkInPlace();
    remove(folder);
    assert.throws(() => data.checkInPlace(), removed);
  });
}

const changes: Removals = {
  ...logRemovals,
  'a deleted current segment': (folder) => rmSync(segmentIn(folder, 2)),
  'a replaced current segment': (folder) => replace(segmentIn(folder, 2)),
};

for (const [what, remove] of Object.entries(changes)) {
  test(`the first write after ${what} is not confirmed`, async (t) => {
    // The last change to the folder is either just now, or long ago.
    for (const ageMs of [0, 60_000]) {
      const folder = join(temporaryFolder(t), 'cluster', 'n1');
      const data = await DataFolder.open(dataOptions(folder));
      atEnd(t, () => data.close({ keepsIdentity: true }));
      const write = (index: number, length: number) =>
        data.store.persist(logWrite(hardState(1), entries(index, 1, 1, 'x'.repeat(length))));
      for (const index of [1, 2]) await write(index, 200_000);
      await data.store.untilIdle();
      t.mock.timers.enable({ apis: ['Date'], now: Date.now() + ageMs });
      await write(3, 0);
      t.mock.timers.reset();
      remove(folder);
      await assert.rejects(write(4, 0), removed);
    }
  });
}

for (const [how, putBack] of Object.entries(replacements)) {
  test(`a temporary cluster confirms no write after a node's folder is replaced with a copy (${how})`, async (t) => {
    await using cluster = await startCluster({ nodes: 1 });
    const [folder, copy] = [join(cluster.dataDir, 'n1'), join(temporaryFolder(t), 'copy')];
    crashImage(folder, copy);
    await withClient(cluster, 'n1', async (client) => {
      await client.set('key', 'confirmed');
      putBack(copy, folder);
      await assert.rejects(client.set('key', 'lost'));
    });
  });
}

test('a node does not report its data folder as deleted just because stat or readdir fails', async (t) => {
  await withData(dataOptions(temporaryFolder(t)), async (data) => {
    const failures = [
      failCalls(t, { call: 'statSync', code: 'EIO', path: /raft-log/ }),
      failCalls(t, { call: 'readdirSync', code: 'EMFILE', path: /raft-log/ }),
    ];
    data.checkInPlace();
    for (const failure of failures) failure.end();
    assert.ok(failures.every(({ count }) => count > 0));
  });
});

test('a node whose data folder is moved stops with an error, and can restart once the folder is back', async () => {
  await using cluster = await startCluster({ nodes: 1 });
  await write(cluster, 'n1', 'key', 'kept');
  const folder = join(cluster.dataDir, 'n1');
  renameSync(folder, `${folder}.old`);
  const node = () => cluster.view().nodes[0];
  await cluster.waitFor(() => node()?.state === 'dead', {
    timeoutMs: waitTimeoutMs,
    what: 'the stop',
  });
  assert.match(node()?.error ?? '', removed.message);
  renameSync(`${folder}.old`, folder);
  await cluster.restart('n1');
  await cluster.waitForReady(waitTimeoutMs);
  assert.equal(await withClient(cluster, 'n1', (client) => client.get('key')), 'kept');
});
