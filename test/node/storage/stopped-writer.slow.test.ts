/**
 * Stops a busy process at arbitrary moments and copies its data, which is what `kill -9` would
 * leave behind. No copy may be reported as damaged, and our LevelDB file reader must find the same
 * records in it as LevelDB does.
 */

import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { closeSync, cpSync, openSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { databaseName, openDatabase } from '../../../src/node/storage/leveldb/database.ts';
import { readDatabase } from '../../../src/node/storage/leveldb/database-files.ts';
import { verifyFolder } from '../../../src/node/storage/verify/verify-folder.ts';
import { endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { dataOptions, withData } from './fixtures.ts';

const imageCount = 25;

/**
 * Checks that all threads have stopped. A thread stops only after its current system call returns.
 */
function isStopped(pid: number): boolean {
  const tasks = `/proc/${pid}/task`;
  return readdirSync(tasks).every((id) =>
    /\) T /.test(readFileSync(`${tasks}/${id}/stat`, 'utf8')),
  );
}

async function checkImage(image: string, confirmed: number): Promise<void> {
  const { lastIndex } = await verifyFolder(image);
  assert.ok(lastIndex >= confirmed, `${lastIndex} of ${confirmed}`);
  const location = join(image, databaseName);
  const { records } = await readDatabase(location);
  const database = await openDatabase(location, { createIfMissing: false });
  const expected = await database
    .iterator()
    .all()
    .finally(() => database.close());
  assert.ok(Buffer.concat(records.flat()).equals(Buffer.concat(expected.flat())));
  const { base, entries } = await withData(dataOptions(image), ({ store }) => store.load());
  assert.equal(base.index + entries.length, lastIndex);
}

test('copying a data folder while its writer is suspended with SIGSTOP gives a valid copy with every confirmed write', async (t) => {
  const parent = temporaryFolder(t);
  const [folder, image, output] = [
    join(parent, 'n1'),
    join(parent, 'image'),
    join(parent, 'output'),
  ];
  const stdout = openSync(output, 'w');
  const file = fileURLToPath(new URL('./busy-writer.ts', import.meta.url));
  const writer = endWithTest(
    t,
    fork(file, [folder], { stdio: ['ignore', stdout, 'inherit', 'ipc'] }),
  );
  closeSync(stdout);
  const confirmed = () => Number(readFileSync(output, 'utf8').trim().split('\n').at(-1));
  for (let round = 0; round < imageCount; round += 1) {
    for (const before = confirmed(); confirmed() === before; await delay(1))
      assert.equal(writer.exitCode, null);
    // This delay varies the moment of the stop. It does not wait for any event.
    await delay((round * 7) % 40);
    writer.kill('SIGSTOP');
    while (!isStopped(writer.pid ?? 0)) await delay(1);
    cpSync(folder, image, { recursive: true });
    await checkImage(image, confirmed());
    rmSync(image, { recursive: true });
    writer.kill('SIGCONT');
  }
});
