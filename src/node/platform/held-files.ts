/**
 * Renames and deletes files, retrying while another program holds them open. Windows refuses both operations on an open
 * file, and its virus scanners and indexers briefly open every new file. Linux reports the same errors for a Windows
 * drive, as under WSL, so the retries apply on every system. Single files do not go through Node's thread pool, because
 * a write to the log may wait for them.
 */

import { renameSync, unlinkSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { codeOf } from './system.ts';
import { isMissing } from './system-errors.ts';

/** The retry delays for a busy file, 2 s in all. A real permission error looks the same, so it is retried too. */
const pausesMs = [5, 15, 30, 50, 100, 200, 400, 400, 400, 400];

const heldCodes = ['EPERM', 'EACCES', 'EBUSY'];

type ErrorTest = (error: unknown) => boolean;

const isHeld: ErrorTest = (error) => heldCodes.includes(codeOf(error));
/** Whether to retry deleting a folder. ENOTEMPTY counts, because a deleted file stays until its last handle closes. */
const isHeldInside: ErrorTest = (error) => isHeld(error) || codeOf(error) === 'ENOTEMPTY';

/** Retries `task` for up to 2 s while it fails with a transient error. */
export async function retryWhileHeld<T>(
  task: () => Promise<T>,
  isTransient: ErrorTest,
): Promise<T> {
  for (const pauseMs of pausesMs) {
    try {
      return await task();
    } catch (error) {
      if (!isTransient(error)) throw error;
    }
    await delay(pauseMs);
  }
  return task();
}

function retryWhileHeldSync(task: () => void): void {
  for (const pauseMs of pausesMs) {
    try {
      task();
      return;
    } catch (error) {
      if (!isHeld(error)) throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
  }
  task();
}

/** Renames a file or folder. It replaces a file, but Windows never replaces a folder, not even an empty one. */
export function renamePath(from: string, to: string): Promise<void> {
  return retryWhileHeld(async () => renameSync(from, to), isHeld);
}

export function renamePathSync(from: string, to: string): void {
  retryWhileHeldSync(() => renameSync(from, to));
}

/** Deletes a file, if it exists. */
export function deleteFile(path: string): Promise<void> {
  return retryWhileHeld(async () => unlinkIfPresent(path), isHeld);
}

export function deleteFileSync(path: string): void {
  retryWhileHeldSync(() => unlinkIfPresent(path));
}

function unlinkIfPresent(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}

/** Deletes a folder with everything in it, if it exists. */
export function deleteFolder(path: string): Promise<void> {
  return retryWhileHeld(() => rm(path, { recursive: true, force: true }), isHeldInside);
}
