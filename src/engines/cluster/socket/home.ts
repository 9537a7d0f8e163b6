/**
 * The user's folder of clusters, `~/.leto-cluster` or LETO_CLUSTER_HOME. It has a folder for each
 * cluster name, with the control socket, the log of `up -d` and a record of where the data is. The
 * data itself is in cluster-folder.ts.
 */

import { openSync } from 'node:fs';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import {
  badOption,
  checkFormatVersion,
  decodeText,
  jsonFields,
  LetoError,
} from '../../../core/base/index.ts';
import {
  checkPathNames,
  codeOrMessageOf,
  connectLocally,
  createFolder,
  deleteFolder,
  deleteFolderIfEmpty,
  fitsSocket,
  homeOfUser,
  isClutter,
  isDenied,
  isMissing,
  ownProcess,
  privateMode,
  renamePath,
  stateOfProcess,
  unwritableError,
  userPath,
} from '../../../node/platform/index.ts';

/** Caches the resolved LETO_CLUSTER_HOME, so that the path stays the same while a cluster runs. */
let chosen = { given: '', path: '' };

/** @throws {LetoError} LETO_DATA_UNWRITABLE when this user has no home folder */
function homeFolder(): string {
  const given = process.env.LETO_CLUSTER_HOME;
  if (!given) return join(userHome(), '.leto-cluster');
  if (given !== chosen.given) chosen = { given, path: userPath(given) };
  return chosen.path;
}

function userHome(): string {
  const home = homeOfUser();
  if (home !== null) return home;
  const message = 'this user has no home folder; set LETO_CLUSTER_HOME to a folder';
  throw new LetoError('LETO_DATA_UNWRITABLE', message);
}

export function clusterHome(name: string): string {
  return join(homeFolder(), name);
}

/** @throws {LetoError} LETO_BAD_OPTION when the path is too long for a socket */
export function socketPath(name: string): string {
  const path = join(clusterHome(name), 'control.sock');
  if (fitsSocket(path)) return path;
  const message = `${path} is too long for a socket; set LETO_CLUSTER_HOME to a folder with a shorter path`;
  throw badOption(message);
}

/**
 * Connects to the control socket of a name. Resolves to null only when it is certain that no cluster runs under it.
 * @throws {LetoError} LETO_CLUSTER_UNREACHABLE, or as `socketPath` does
 */
export async function connectToCluster(name: string): Promise<Socket | null> {
  const path = socketPath(name);
  try {
    return await connectLocally(path);
  } catch (error) {
    throw unreachableError(name, path, error);
  }
}

export function unreachableError(name: string, path: string, error: unknown): LetoError {
  const advice = isDenied(error)
    ? 'repeat this as the user or administrator who started it'
    : 'try again';
  const message = `cluster ${name} may be running, but its socket ${path} can't be opened (${codeOrMessageOf(error)}); ${advice}, or delete that file if the cluster has ended`;
  return new LetoError('LETO_CLUSTER_UNREACHABLE', message);
}

/** @throws {LetoError} as `connectToCluster` does */
export async function isClusterRunning(name: string): Promise<boolean> {
  const socket = await connectToCluster(name);
  socket?.on('error', () => {}).destroy();
  return socket !== null;
}

/** The file that names the process of the test that owns a cluster. That process may be too busy to be asked. */
export function testMarkPath(name: string): string {
  return join(clusterHome(name), 'test-process');
}

/** @throws {LetoError} LETO_DATA_UNWRITABLE */
export async function writeTestMark(name: string): Promise<void> {
  await writeFile(testMarkPath(name), ownProcess(), { mode: privateMode }).catch((error) => {
    throw unusableError(clusterHome(name), 'write to', error);
  });
}

/** True while the cluster runs inside a program that started it with the library. @throws as `connectToCluster` does */
export async function isOwnedByTest(name: string): Promise<boolean> {
  const owner = await readFile(testMarkPath(name), 'utf8').catch(() => null);
  return owner !== null && stateOfProcess(owner) !== 'gone' && isClusterRunning(name);
}

export function logPath(name: string): string {
  return join(clusterHome(name), 'up.log');
}

/**
 * The content of home.json, which locates a cluster even while it is stopped. These fields are stable across format
 * versions, so that `ps` and `destroy` also work on clusters of newer builds.
 */
interface HomeRecord {
  readonly pid: number;
  readonly dataDir: string;
  readonly isTemporary: boolean;
  /** The data folder of a stopped cluster whose name this temporary cluster has taken over. */
  readonly stoppedDataDir?: string | null;
}

/** Returns the non-temporary data folder that a cluster's home.json points to, or null if there is none. */
export function stoppedDataDirOf(record: HomeRecord | null): string | null {
  if (!record) return null;
  return record.isTemporary ? (record.stoppedDataDir ?? null) : record.dataDir;
}

const recordName = 'home.json';
/** The format version of home.json. A file that states none has version 1. */
const formatVersion = 1;

/**
 * Opens the log of `up -d` for appending, and returns its descriptor.
 * @throws {LetoError} LETO_DATA_UNWRITABLE
 */
export function openLog(name: string): number {
  try {
    return openSync(logPath(name), 'a', privateMode);
  } catch (error) {
    throw unusableError(logPath(name), 'write to', error);
  }
}

const createAttemptsMax = 3;

/** @throws {LetoError} LETO_DATA_UNWRITABLE, or LETO_BAD_OPTION for a name that no folder may have */
export async function makeClusterHome(name: string): Promise<void> {
  try {
    checkPathNames(name);
  } catch (error) {
    throw badOption(`${codeOrMessageOf(error)}; choose another --name`);
  }
  for (let attempt = 1; ; attempt += 1) {
    try {
      await createFolder(clusterHome(name));
      return;
    } catch (error) {
      // Another cluster may have ended just now, and deleted the home folder because that was empty.
      if (!isMissing(error) || attempt === createAttemptsMax)
        throw unusableError(clusterHome(name), 'write to', error);
    }
  }
}

/** True when part of the path, such as the home folder, is a file and not a folder. */
function isNoFolder(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ENOTDIR';
}

function unusableError(path: string, what: string, error: unknown): LetoError {
  return unwritableError(`${what} ${path}`, error, 'set LETO_CLUSTER_HOME to another folder');
}

/** @throws {LetoError} LETO_DATA_UNWRITABLE */
export async function writeHomeRecord(name: string, record: HomeRecord): Promise<void> {
  const file = join(clusterHome(name), recordName);
  try {
    const text = `${JSON.stringify({ formatVersion, ...record })}\n`;
    await writeFile(`${file}.new`, text, { mode: privateMode });
    await renamePath(`${file}.new`, file);
  } catch (error) {
    throw unusableError(clusterHome(name), 'write to', error);
  }
}

/** Reads the named cluster's home.json, which locates its data. Null if the file is missing or unreadable. */
export async function readHomeRecord(name: string): Promise<HomeRecord | null> {
  const { formatVersion: _, ...record } = await readFields(name).catch((): Fields => ({}));
  return typeof record.dataDir === 'string' ? (record as HomeRecord) : null;
}

/**
 * Checks the format version of home.json. Must be called before the file is overwritten.
 * @throws {LetoError} LETO_DATA_FOREIGN when a newer build wrote it, LETO_DATA_UNWRITABLE when it cannot be read
 */
export async function checkHomeVersion(name: string): Promise<void> {
  const file = join(clusterHome(name), recordName);
  const advice = 'upgrade leto-cluster, or choose another --name';
  checkFormatVersion(file, (await readFields(name)).formatVersion, formatVersion, advice);
}

type Fields = Partial<HomeRecord & { formatVersion: number }>;

/**
 * Reads a cluster's home.json, and returns `{}` if it is missing or corrupt. Other read errors are thrown, because the
 * file may still point to the cluster's data.
 */
async function readFields(name: string): Promise<Fields> {
  const file = join(clusterHome(name), recordName);
  try {
    return jsonFields(decodeText(await readFile(file)) ?? '');
  } catch (error) {
    if (isMissing(error)) return {};
    throw unusableError(file, 'read', error);
  }
}

/**
 * Deletes a cluster's folder under the home folder, and the home folder too if that leaves it empty.
 * @throws {LetoError} LETO_DATA_UNWRITABLE
 */
export async function forgetCluster(name: string): Promise<void> {
  try {
    await deleteFolder(clusterHome(name));
  } catch (error) {
    // It is enough that home.json, which registers the cluster, is gone. The rest may remain, because Windows cannot
    // delete a background cluster's log file while its process runs.
    if (isNoFolder(error) || (await readHomeRecord(name)) === null) return;
    throw unusableError(clusterHome(name), 'delete', error);
  }
  await deleteFolderIfEmpty(homeFolder());
}

/**
 * Returns the names of all clusters that have a folder.
 * @throws {LetoError} LETO_DATA_UNWRITABLE
 */
export async function knownClusterNames(): Promise<string[]> {
  const entries = await readdir(homeFolder(), { withFileTypes: true }).catch((error) => {
    if (isMissing(error)) return [];
    throw unusableError(homeFolder(), 'read', error);
  });
  return entries
    .filter((entry) => entry.isDirectory() && !isClutter(entry.name))
    .map((entry) => entry.name);
}
