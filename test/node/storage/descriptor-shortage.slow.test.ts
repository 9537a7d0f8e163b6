/**
 * Tests that a store waits when it runs out of file descriptors, instead of reporting a disk
 * failure.
 */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { type TestContext, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { toDataError } from '../../../src/node/storage/data-errors.ts';
import { writeSyncedBatch } from '../../../src/node/storage/files/faulty-disk.ts';
import type { Database } from '../../../src/node/storage/leveldb/database.ts';
import { temporaryFolder } from '../../helpers/resources.ts';

/**
 * The timeout of a child process. It is shorter than the time for which a store waits for free file descriptors, so a
 * store that is stuck waiting fails the test.
 */
const childMsMax = 50_000;

const shortage = new Error('IO error: /data/000005.log: Too many open files');

/**
 * Returns a fake database whose first writes fail with `errors`, and which records the calls to it.
 */
function failingDatabase(t: TestContext, errors: Error[]) {
  const calls: string[] = [];
  const call = (name: string) => async () => {
    calls.push(name);
    const error = name === 'batch' ? errors.shift() : undefined;
    if (error) throw error;
  };
  const database = { batch: call('batch'), close: call('close'), open: call('open') };
  return { calls, database: { ...database, location: temporaryFolder(t) } as unknown as Database };
}

test('a write that fails for lack of file descriptors is retried after reopening the database', async (t) => {
  const { calls, database } = failingDatabase(t, [shortage, shortage]);
  let waits = 0;
  await writeSyncedBatch(database, [], () => {
    waits += 1;
  });
  assert.deepEqual(calls, ['batch', 'close', 'open', 'batch', 'close', 'open', 'batch']);
  assert.equal(waits, 1);
});

test('a write that fails with an I/O error is not retried', async (t) => {
  const { calls, database } = failingDatabase(t, [new Error('Input/output error')]);
  await assert.rejects(
    writeSyncedBatch(database, [], () => {}),
    /Input/,
  );
  assert.deepEqual(calls, ['batch']);
});

test('running out of file descriptors while opening a data folder gives a ulimit hint, not a corruption error', () => {
  const cause = new Error('EMFILE: too many open files, open node.json');
  const error = toDataError('/data', new Error('Database failed to open', { cause }));
  assert.equal(error.code, 'LETO_DATA_UNWRITABLE');
  assert.match(error.message, /ulimit -n/);
});

/** Runs a helper program that uses up all file descriptors, under a low limit. */
function run(t: TestContext, program: URL): void {
  const command = 'ulimit -n 256 && exec "$0" "$1" "$2"';
  const args = ['-c', command, process.execPath, fileURLToPath(program), temporaryFolder(t)];
  const { status, stderr } = spawnSync('sh', args, { encoding: 'utf8', timeout: childMsMax });
  assert.equal(status, 0, stderr);
}

test('a store resumes writing once file descriptors are available again', (t) => {
  run(t, new URL('./write-without-descriptors.ts', import.meta.url));
});

test('a new node with no free file descriptors fails immediately and suggests ulimit -n', (t) => {
  run(t, new URL('./open-without-descriptors.ts', import.meta.url));
});
