/** Without file descriptors a disk waits; it is not sick. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { toDataError } from '../../../src/node/storage/data-errors.js';
import { writeSyncedBatch } from '../../../src/node/storage/files/faulty-disk.js';
import type { Database } from '../../../src/node/storage/leveldb/database.js';
import { temporaryFolder } from '../../helpers/resources.js';

/** Shorter than a disk waits for descriptors. */
const childMsMax = 50_000;

const shortage = new Error('IO error: /data/000005.log: Too many open files');

/** A database that fails the first writes, and refuses all others until it is opened anew. */
function failingDatabase(errors: Error[]) {
  const calls: string[] = [];
  const call = (name: string) => async () => {
    calls.push(name);
    const error = name === 'batch' ? errors.shift() : undefined;
    if (error) throw error;
  };
  const database = { batch: call('batch'), close: call('close'), open: call('open') };
  return { calls, database: database as unknown as Database };
}

test('a write that lacks descriptors is repeated on a database that is opened anew', async () => {
  const { calls, database } = failingDatabase([shortage, shortage]);
  let waits = 0;
  await writeSyncedBatch(database, [], () => {
    waits += 1;
  });
  assert.deepEqual(calls, ['batch', 'close', 'open', 'batch', 'close', 'open', 'batch']);
  assert.equal(waits, 1);
});

test('any other failed write is the fault of the disk, and is not repeated', async () => {
  const { calls, database } = failingDatabase([new Error('Input/output error')]);
  await assert.rejects(
    writeSyncedBatch(database, [], () => {}),
    /Input/,
  );
  assert.deepEqual(calls, ['batch']);
});

test('data that cannot be opened for lack of descriptors does not count as damaged', () => {
  const cause = new Error('EMFILE: too many open files, open node.json');
  const error = toDataError('/data', new Error('Database failed to open', { cause }));
  assert.equal(error.code, 'LETO_DATA_UNWRITABLE');
  assert.match(error.message, /ulimit -n/);
});

/** Runs a program of this folder that takes all descriptors. */
function run(t: TestContext, program: URL): void {
  const command = 'ulimit -n 256 && exec "$0" "$1" "$2"';
  const args = ['-c', command, process.execPath, fileURLToPath(program), temporaryFolder(t)];
  const { status, stderr } = spawnSync('sh', args, { encoding: 'utf8', timeout: childMsMax });
  assert.equal(status, 0, stderr);
}

test('a store writes on after the process had no descriptor left', (t) => {
  run(t, new URL('./write-without-descriptors.js', import.meta.url));
});

test('a new node says at once that the process has no descriptor for its data', (t) => {
  run(t, new URL('./open-without-descriptors.js', import.meta.url));
});
