/**
 * A child process for stopped-writer.slow.test.ts. Until it is killed, it exercises everything that
 * a store does: records, new and reused segments, snapshots with chunk files, LevelDB compactions,
 * stops and starts. It prints each confirmed index.
 */

import { writeSync } from 'node:fs';
import {
  dataOptions,
  entries,
  hardState,
  logWrite,
  point,
  snapshotWrites,
  withData,
} from './fixtures.ts';

const options = dataOptions(process.argv[2] ?? '');
const pieces = ['s'.repeat(300_000), 'in a file'];
/** This many snapshots fill LevelDB's memtable more than once. */
const snapshotsMax = 32;

for (let index = 0, run = 0; process.connected; run += 1) {
  await withData(options, async ({ store }) => {
    for (let left = run % 4 === 3 ? snapshotsMax : 1; left > 0; left -= 1) {
      index += 1;
      await store.persist(logWrite(hardState(1), entries(index, 1, 1, 'x'.repeat(200_000))));
      writeSync(1, `${index}\n`);
      const last = point(index, 1);
      for (const write of snapshotWrites(last, pieces, last)) await store.persist(write);
    }
  });
}
