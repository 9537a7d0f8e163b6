/**
 * Checks from another process whether LevelDB's lock is held. Earlier releases use only this lock.
 */

import { execFile } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';

const level = createRequire(import.meta.url).resolve('level');

/**
 * A script that tries to open the database. With `errorIfExists`, LevelDB fails right after taking the lock, so the
 * error code shows whether the lock was free.
 */
const probe = `new (require(process.argv[1]).Level)(process.argv[2], { errorIfExists: true })
  .open().catch((error) => console.log(error.cause.code))`;

export async function isLevelLocked(folder: string): Promise<boolean> {
  const args = ['-e', probe, level, join(folder, 'raft-log')];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  return stdout.trim() === 'LEVEL_LOCKED';
}
