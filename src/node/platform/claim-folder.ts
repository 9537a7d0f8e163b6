/**
 * An exclusive claim on a folder, which the kernel keeps. It belongs to the folder and not to its name, it excludes
 * other threads and copies of this module as it does other processes, and it ends with its process. It leaves nothing
 * on the disk. Why LevelDB's lock is not enough: docs/internals/design.md#one-owner-per-data-folder
 */

import { type BigIntStats, closeSync, constants, fstatSync, openSync, statSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { codeOf, isWindows } from './system.js';

export interface Lock {
  /** Gives the lock up. Further calls do nothing. */
  release(): Promise<void>;
}

/** A child process holds its parent's descriptors from fork until exec, so a released claim may linger briefly. */
const triesMax = 5;
const retryIntervalMs = 20;

/** Makes `open` take a `flock` on macOS and the BSDs. Node has no name for it. */
const exclusiveLockFlag = 0x20;
const flockPlatforms = ['darwin', 'freebsd', 'netbsd', 'openbsd'];

const takenCodes = ['EADDRINUSE', 'EAGAIN', 'EBUSY'];
/**
 * Any other error means that this system has no such lock, and LevelDB's remains: a sandbox may forbid local sockets,
 * and a network file system may refuse `flock` with an error for which Node has no name.
 */
const reportedCodes = ['ENOENT', 'ENOTDIR', 'EMFILE', 'ENFILE'];

/** The size of a socket's address on Linux. Node 20 pads a shorter name with zeros, and later versions do not. */
const socketPathBytes = 108;

/**
 * Claims an existing folder. Resolves to null when somebody else has it.
 * @throws the error of the system, when the folder is missing or no descriptor is free
 */
export async function claimFolder(folder: string): Promise<Lock | null> {
  for (let tries = 1; ; tries += 1) {
    try {
      return releasedOnce(await claim(folder));
    } catch (error) {
      if (reportedCodes.includes(codeOf(error))) throw error;
      if (!takenCodes.includes(codeOf(error))) return { release: noRelease };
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
    // Some network drives give every folder the number 0.
    return stats.ino === 0n ? noRelease : listen(`\\\\.\\pipe\\${nameOf(stats)}`);
  }
  if (flockPlatforms.includes(process.platform)) {
    const locked = openSync(folder, constants.O_NONBLOCK | exclusiveLockFlag);
    return async () => closeSync(locked);
  }
  // While the folder is open, no new one can get its inode number, even if this one is deleted.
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

/** Every version must choose the same name. */
function nameOf({ dev, ino }: BigIntStats): string {
  return `leto-folder-${dev}-${ino}`;
}

/** Takes the name of a named pipe or of an abstract Unix socket. It serves nothing. */
function listen(path: string): Promise<Release> {
  const server = createServer((socket) => socket.destroy()).unref();
  const close = () => new Promise<void>((resolve) => server.close(() => resolve()));
  return new Promise((resolve, reject) => {
    // Without `exclusive`, the workers of node:cluster would share one socket.
    server.on('error', reject).listen({ path, exclusive: true }, () => resolve(close));
  });
}

function releasedOnce(release: Release): Lock {
  let released: Promise<void> | undefined;
  return { release: () => (released ??= release()) };
}
