/** Tells the errors of the system apart, so that none is taken for another. */

import { statSync } from 'node:fs';
import { thrownMessage } from '../../core/base/index.js';
import { codeOf } from './system.js';

/** True when a path names nothing. Where a file stands in for a folder, Windows says ENOENT and the others ENOTDIR. */
export function isMissing(error: unknown): boolean {
  return codeOf(error) === 'ENOENT' || codeOf(error) === 'ENOTDIR';
}

/** True when this user lacks a permission. Windows says EPERM where the others say EACCES. */
export function isDenied(error: unknown): boolean {
  return codeOf(error) === 'EACCES' || codeOf(error) === 'EPERM';
}

/**
 * Unlike `existsSync`, this does not take a file that it may not see for a missing one.
 * @throws the error of the system
 */
export function pathExists(path: string): boolean {
  try {
    statSync(path);
    return true;
  } catch (error) {
    if (isMissing(error)) return false;
    throw error;
  }
}

/** LevelDB has a single code for all errors of the system, and threads pass on only a message. */
const shortage = /\b(EMFILE|ENFILE)\b|too many open files/i;

/** True when `error`, or what caused it, is a lack of file descriptors. */
export function isDescriptorShortage(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return shortage.test(error.message) || isDescriptorShortage(error.cause);
}

/** Returns the code of a failed system call, such as EACCES, and the message of any other error. */
export function codeOrMessageOf(error: unknown): string {
  const isFromSystem = (error as NodeJS.ErrnoException | null)?.syscall !== undefined;
  return isFromSystem ? codeOf(error) : thrownMessage(error);
}
