/** Writes a batch to LevelDB, also when the process lacks file descriptors for a while. */

import { waitOutShortage } from '../files/descriptor-shortage.js';
import type { BatchOperation, Database } from './database.js';

/**
 * Writes and syncs one atomic batch. `onShortage` is called when the write has to wait for
 * descriptors. After a failed write LevelDB may refuse all others until it is opened anew, and the
 * batch may have been written; writing it again then changes nothing.
 */
export async function writeSyncedBatch(
  database: Database,
  operations: readonly BatchOperation[],
  onShortage: () => void,
): Promise<void> {
  let hasFailed = false;
  const write = async () => {
    if (hasFailed) {
      await database.close();
      await database.open();
    }
    hasFailed = true;
    await database.batch([...operations], { sync: true });
  };
  await waitOutShortage(write, onShortage);
}
