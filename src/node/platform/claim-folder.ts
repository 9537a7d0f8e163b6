/**
 * An exclusive lock on a folder, held by the kernel. The lock follows the folder rather than its path, excludes other
 * processes, threads and copies of this module, and is released when the process exits. It leaves nothing on disk. Why
 * LevelDB's lock is not enough: node/storage/leveldb/database-lock.ts.
 *
 * The lock is an abstract Unix socket on Linux, a named pipe on Windows, and `flock` on macOS and BSD. The simpler ways
 * do not work. A set of paths in memory is not shared between threads, a pid file goes stale after `kill -9`, and Node
 * has no `flock` on Linux.
 */

import { type BigIntStats, closeSync, constants, fstatSync, openSync, statSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { codeOf, isWindows } from './system.ts';

export interface Lock {
  /** Gives the lock up. Further calls do nothing. */
  release(): Promise<void>;
}

interface FolderLock extends Lock {
  /** False where locking is unsupported. The lock then says nothing about who else uses the folder. */
  readonly isEnforced: boolean;
}

/** The attempts to take a lock. A released lock can linger in a forked child process until the child calls exec. */
const triesMax = 5;
const retryIntervalMs = 20;

/** O_EXLOCK, which makes `open` take a `flock` on macOS and the BSDs. Node has no constant for it. */
const exclusiveLockFlag = 0x20;
const flockPlatforms = ['darwin', 'freebsd', 'netbsd', 'openbsd'];

const takenCodes = ['EADDRINUSE', 'EAGAIN', 'EBUSY'];
/**
 * Errors from locking a folder that are rethrown. Any other error, except "already locked", is taken to mean that
 * locking is unsupported, as in a sandbox or on a network file system. Only LevelDB's lock then protects the folder.
 */
const reportedCodes = ['ENOENT', 'ENOTDIR', 'EMFILE', 'ENFILE'];

/**
 * The size of a Unix socket address on Linux, where a folder lock is an abstract socket. Its name is padded to this
 * size, because runtimes differ in whether they pad a short name themselves.
 */
const socketPathBytes = 108;

/**
 * Locks an existing folder. Resolves to null when the folder is already locked.
 * @throws the system error when the folder is missing or no file descriptor is free
 */
export async function claimFolder(folder: string): Promise<FolderLock | null> {
  for (let tries = 1; ; tries += 1) {
    try {
      return toLock(await claim(folder));
    } catch (error) {
      if (reportedCodes.includes(codeOf(error))) throw error;
      if (!takenCodes.includes(codeOf(error))) return toLock(noRelease);
    }
    if (tries === triesMax) return null;
    await delay(retryIntervalMs);
  }
}

type Release = () => Promise<void>;

const noRelease: Release = async () => {};

async function claim(folder: string): Promise<Release> {
  if (isWindows) {
    const stats = statSync(folder, { bigint: true });
    // Some network drives report inode 0 for every folder, so no unique lock name exists.
    return stats.ino === 0n ? noRelease : listen(`\\\\.\\pipe\\${nameOf(stats)}`);
  }
  if (flockPlatforms.includes(process.platform)) {
    const locked = openSync(folder, constants.O_NONBLOCK | exclusiveLockFlag);
    return async () => closeSync(locked);
  }
  // Keep the folder open, so that its inode number cannot be reused even if the folder is deleted.
  const descriptor = openSync(folder, 'r');
  try {
    const name = nameOf(fstatSync(descriptor, { bigint: true }));
    const close = await listen(`\0${name}`.padEnd(socketPathBytes, '.'));
    return () => close().finally(() => closeSync(descriptor));
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
}

/** Returns the lock's name. It must never change, so that different versions of this package exclude each other. */
function nameOf({ dev, ino }: BigIntStats): string {
  return `leto-folder-${dev}-${ino}`;
}

/** Holds a lock by listening on a named pipe or an abstract Unix socket. Incoming connections are dropped. */
function listen(path: string): Promise<Release> {
  const server = createServer((socket) => socket.destroy()).unref();
  const close = () => new Promise<void>((resolve) => server.close(() => resolve()));
  return new Promise((resolve, reject) => {
    // Without `exclusive`, the workers of node:cluster would share one socket.
    server.on('error', reject).listen({ path, exclusive: true }, () => resolve(close));
  });
}

function toLock(release: Release): FolderLock {
  let released: Promise<void> | undefined;
  return { isEnforced: release !== noRelease, release: () => (released ??= release()) };
}
