/** Restores a backup. If the file is of another kind, such as an export, the error names the command to use. */

import { LetoError } from '../../../core/base/index.ts';
import type { restoreBackup } from '../../../node/runtime/index.ts';

/** @throws {LetoError} whatever `restoreBackup` throws */
export const restoreFile: typeof restoreBackup = async (file, nodesOf) => {
  const node = await import('../../../node/runtime/index.ts');
  try {
    return await node.restoreBackup(file, nodesOf);
  } catch (error) {
    if (!(error instanceof LetoError) || error.code !== 'LETO_DATA_FOREIGN') throw error;
    const what = await (await import('../../export/index.ts')).describeDataFile(file, 'backup');
    if (what === null) throw error;
    throw new LetoError(error.code, `${file} is not a backup, but ${what}`);
  }
};
