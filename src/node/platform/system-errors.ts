/** Classifies system errors consistently across platforms. */

import { statSync } from 'node:fs';
import { LetoError, thrownMessage } from '../../core/base/index.ts';
import { codeOf } from './system.ts';

/** True when a path does not exist. If a parent is a file, Windows reports ENOENT and other systems ENOTDIR. */
export function isMissing(error: unknown): boolean {
  return codeOf(error) === 'ENOENT' || codeOf(error) === 'ENOTDIR';
}

/** True when this user lacks a permission. Windows says EPERM where the others say EACCES. */
export function isDenied(error: unknown): boolean {
  return codeOf(error) === 'EACCES' || codeOf(error) === 'EPERM';
}

/**
 * Like `existsSync`, but does not mistake an inaccessible file for a missing one.
 * @throws any other system error, such as EACCES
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

/**
 * Matches the message of an error for running out of file descriptors. `error.code` cannot be used: LevelDB has one
 * code for all system errors, and an error loses its code when it is passed between threads.
 */
const shortage = /\b(EMFILE|ENFILE)\b|too many open files/i;

/** True when `error`, or what caused it, is a lack of file descriptors. */
export function isDescriptorShortage(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return shortage.test(error.message) || isDescriptorShortage(error.cause);
}

/** True when `error`, or what caused it, is a lack of disk space. It goes by the message, for the same reasons. */
export function isDiskFull(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return (
    /no space left|quota exceeded|not enough space/i.test(error.message) || isDiskFull(error.cause)
  );
}

/** Returns the code of a failed system call, such as EACCES, and the message of any other error. */
export function codeOrMessageOf(error: unknown): string {
  const isFromSystem = (error as NodeJS.ErrnoException | null)?.syscall !== undefined;
  return isFromSystem ? codeOf(error) : thrownMessage(error);
}

/** Returns the error "can't <action> (<cause>); <advice>", for a file or folder that the system refused. */
export function unwritableError(action: string, cause: unknown, advice: string): LetoError {
  const message = `can't ${action} (${codeOrMessageOf(cause)}); ${advice}`;
  return new LetoError('LETO_DATA_UNWRITABLE', message);
}

/** @throws {LetoError} LETO_DATA_UNWRITABLE if `write` fails. `path` is the file that the user chose. */
export async function orUnwritable<T>(path: string, write: () => T | Promise<T>): Promise<T> {
  try {
    return await write();
  } catch (error) {
    const advice = 'choose a file in a folder with free space that you may write to';
    throw unwritableError(`write ${path}`, error, advice);
  }
}
