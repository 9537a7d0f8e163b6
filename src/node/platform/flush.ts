/**
 * Flushes files and folders to the device, so that they survive a power loss. The disk threads use the blocking calls,
 * because asynchronous ones would queue in the thread pool that we share with the host program.
 */

import { closeSync, fdatasyncSync, fsyncSync, openSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { codeOf, isWindows } from './system.ts';

/**
 * Errors to ignore when syncing a folder, because they do not mean that a write was lost: a write-only folder cannot be
 * opened, and some file systems, such as the shared folders of virtual machines, cannot sync folders.
 */
const cannotSyncCodes = ['EACCES', 'EINVAL', 'ENOTSUP'];

let flushes = true;

/** Turns off all flushes of this thread. It must write only data that nobody can read after a power loss. */
export function skipFlushes(): void {
  flushes = false;
}

export function isFlushing(): boolean {
  return flushes;
}

/** Makes a file's data and length durable, but not its timestamps. */
export function syncFile(descriptor: number): void {
  if (flushes) fdatasyncSync(descriptor);
}

/** Makes the creation, renaming or deletion of a file in `folder` durable. Windows cannot sync a folder. */
export function syncFolder(folder: string): void {
  if (isWindows || !flushes) return;
  let descriptor: number | undefined;
  try {
    descriptor = openSync(folder, 'r');
    fsyncSync(descriptor);
  } catch (error) {
    if (!cannotSyncCodes.includes(codeOf(error))) throw error;
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** Like `syncFolder`, for the main thread, which could not handle a signal while it was blocked by a disk that hangs. */
export async function syncFolderInPool(folder: string): Promise<void> {
  if (isWindows || !flushes) return;
  try {
    const handle = await open(folder, 'r');
    await handle.sync().finally(() => handle.close());
  } catch (error) {
    if (!cannotSyncCodes.includes(codeOf(error))) throw error;
  }
}
