/**
 * Checks from another process whether LevelDB's lock is held. Earlier releases use only this lock.
 */

import { execFile } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';

const level = createRequire(import.meta.url).resolve('level');

/** With `errorIfExists`, LevelDB fails right after it has taken the lock. */
const probe = `new (require(process.argv[1]).Level)(process.argv[2], { errorIfExists: true })
  .open().catch((error) => console.log(error.cause.code))`;

export async function isLevelLocked(folder: string): Promise<boolean> {
  const args = ['-e', probe, level, join(folder, 'raft-log')];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  return stdout.trim() === 'LEVEL_LOCKED';
}
