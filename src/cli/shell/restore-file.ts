/** Restores a backup for both programs, and says what to do with a file that is meant for `import`. */

import { LetoError } from '../../base/index.js';
import type { restoreBackup } from '../../node/index.js';

/** @throws {LetoError} as `restoreBackup` does */
export const restoreFile: typeof restoreBackup = async (file, nodesOf) => {
  const node = await import('../../node/index.js');
  try {
    return await node.restoreBackup(file, nodesOf);
  } catch (error) {
    if (!(error instanceof LetoError) || !error.message.includes('is not a backup')) throw error;
    const what = await (await import('../../transfer/index.js')).describeDataFile(file);
    if (what === null || what.startsWith('a backup')) throw error;
    throw new LetoError(error.code, `${file} is not a backup, but ${what}`);
  }
};
