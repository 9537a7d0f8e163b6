/** Tears and damages the last write to LevelDB, which installs a leader's snapshot that the log cannot replace. */

import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { type TestContext, test } from 'node:test';
import type { LetoError } from '../../../src/core/base/index.ts';
import { BlockingFile } from '../../../src/node/storage/files/blocking-file.ts';
import { logPathsIn } from '../../../src/node/storage/leveldb/database-files.ts';
import { databaseBytesMax } from '../../../src/node/storage/snapshots/snapshot-slots.ts';
import { inspectStore } from '../../../src/node/storage/verify/inspect-store.ts';
import { nothingExpected } from '../../../src/node/storage/verify/verify-content.ts';
import { temporaryFolder } from '../../helpers/resources.ts';
import {
  crashImage,
  dataOptions,
  entries,
  hardState,
  logWrite,
  markIn,
  point,
  snapshotWrites,
  withData,
} from './fixtures.ts';
import { powerLossImages } from './power-loss.ts';

/** Returns a copy of a folder that was taken after the snapshot's write, and what the disk held of two files before. */
async function installSnapshot(t: TestContext, pieces: readonly string[]) {
  const folder = join(temporaryFolder(t), 'n1');
  return withData(dataOptions(folder), async ({ store }) => {
    await store.persist(logWrite(hardState(1), entries(1, 1, 1)));
    const [logPath = ''] = logPathsIn(join(folder, 'raft-log'));
    const before = { mark: readFileSync(markIn(folder)), log: readFileSync(logPath) };
    // A power loss leaves the mark as it was when it was last synced.
    let durableMark = before.mark;
    const { sync } = BlockingFile.prototype;
    t.mock.method(BlockingFile.prototype, 'sync', function (this: BlockingFile) {
      if (this.path === markIn(folder)) durableMark = readFileSync(this.path);
      sync.call(this);
    });
    for (const write of snapshotWrites(point(9, 1), pieces)) await store.persist(write);
    const image = crashImage(folder, `${folder}-image`);
    writeFileSync(markIn(image), durableMark);
    return { image, before, logName: relative(folder, logPath) };
  });
}

test('whatever a power loss leaves of a batch, the store opens with the old snapshot or the new one', async (t) => {
  const { image, before, logName } = await installSnapshot(t, ['x'.repeat(600) + '\0'.repeat(700)]);
  const written = readFileSync(join(image, logName)).subarray(before.log.length);
  const zeros = Buffer.alloc(written.length);
  const cuts = Array.from({ length: 30 }, (_, at) => written.subarray(0, at ** 2 * 2));
  const copy = `${image}-torn`;
  for (const tail of [...powerLossImages(zeros, written, before.log.length, 'sectors'), ...cuts]) {
    cpSync(image, copy, { recursive: true });
    writeFileSync(markIn(copy), before.mark);
    writeFileSync(join(copy, logName), Buffer.concat([before.log, tail]));
    const { snapshot, entries: log } = await withData(dataOptions(copy), ({ store }) =>
      store.load(),
    );
    assert.deepEqual([snapshot.index, log.length], tail.equals(written) ? [9, 0] : [0, 1]);
    rmSync(copy, { recursive: true });
  }
});

for (const [ending, pieces] of [
  [/\.log$/, ['state']],
  [/^MANIFEST/, ['state']],
  [/\.chunks$/, ['x'.repeat(databaseBytesMax), 'filed', '\0\0\0\0']],
] as const) {
  test(`after a power loss, every flipped bit in the file ${ending} is damage`, async (t) => {
    const location = join((await installSnapshot(t, pieces)).image, 'raft-log');
    const path = join(location, readdirSync(location).find((name) => ending.test(name)) ?? '');
    const bytes = readFileSync(path);
    const inspect = () => inspectStore(location, nothingExpected);
    assert.equal((await inspect()).content?.meta.snapshot.lastIncluded.index, 9);
    for (const [at, byte] of bytes.entries()) {
      for (let bit = 1; bit < 256; bit *= 2) {
        writeFileSync(path, Buffer.from(bytes).fill(byte ^ bit, at, at + 1));
        const error = await inspect().catch((refusal: LetoError) => refusal);
        assert.equal((error as LetoError).code, 'LETO_DATA_DAMAGED', `byte ${at}, bit ${bit}`);
      }
    }
  });
}
