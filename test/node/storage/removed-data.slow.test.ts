/** Deletes, moves and replaces the data of a running node, which POSIX systems allow. */

import assert from 'node:assert/strict';
import { cpSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { DataFolder } from '../../../src/node/storage/data-folder.ts';
import { logPathsIn } from '../../../src/node/storage/leveldb/database-files.ts';
import { databaseBytesMax } from '../../../src/node/storage/snapshots/snapshot-slots.ts';
import { startCluster } from '../../../src/programs/library/index.ts';
import { waitTimeoutMs, withClient, write } from '../../engines/cluster/fault-cluster.ts';
import { failCalls } from '../../helpers/failing-files.ts';
import { atEnd, temporaryFolder } from '../../helpers/resources.ts';
import {
  dataOptions,
  hardState,
  logWrite,
  point,
  segmentIn,
  snapshotWrites,
  withData,
} from './fixtures.ts';

const removed = { code: 'LETO_DISK_FAILED', message: /was deleted, moved or replaced/ };

function replace(path: string): void {
  renameSync(path, `${path}.old`);
  cpSync(`${path}.old`, path, { recursive: true });
}

const removals: Record<string, (folder: string) => void> = {
  'a deleted folder': (folder) => rmSync(folder, { recursive: true }),
  'a moved folder': (folder) => renameSync(folder, `${folder}.old`),
  'a replaced folder': replace,
  'a replaced segment': (folder) => replace(segmentIn(folder, 1)),
  'a deleted segment': (folder) => rmSync(segmentIn(folder, 1)),
  'a deleted node.json': (folder) => rmSync(join(folder, 'node.json')),
  'a deleted snapshot': (folder) => rmSync(join(folder, 'raft-log', 'snapshot-1.chunks')),
  'a deleted LevelDB write-ahead log': (folder) =>
    rmSync(logPathsIn(join(folder, 'raft-log'))[0] ?? ''),
};

for (const [what, remove] of Object.entries(removals)) {
  test(`checking a data folder that is in use detects ${what}`, async (t) => {
    const folder = join(temporaryFolder(t), 'n1');
    const data = await DataFolder.open(dataOptions(folder));
    atEnd(t, () => data.close({ keepsIdentity: true }));
    const snapshot = snapshotWrites(point(1, 1), ['x'.repeat(databaseBytesMax), 'filed']);
    for (const each of [logWrite(hardState(1), []), ...snapshot]) await data.store.persist(each);
    data.checkInPlace();
    remove(folder);
    assert.throws(() => data.checkInPlace(), removed);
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
