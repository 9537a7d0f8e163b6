/** Writes a batch to LevelDB, also when the process lacks file descriptors for a while. */

import { waitOutShortage } from '../files/descriptor-shortage.js';
import type { BatchOperation, Database } from './database.js';

/**
 * Writes and syncs one atomic batch, retrying while file descriptors are exhausted; `onShortage` is called if it has to
 * wait. A retry reopens the database, because LevelDB may refuse all writes after a failed one. The failed attempt may
 * have been applied, but repeating it is idempotent.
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
