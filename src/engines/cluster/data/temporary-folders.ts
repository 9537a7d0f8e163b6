/**
 * Data folders of temporary clusters. A folder's name identifies the process that created it, and that process holds
 * the folder's lock. So the next cluster to start can clean up after a killed process, and no signal handler is needed.
 */

import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jsonFields, LetoError } from '../../../core/base/index.ts';
import {
  claimFolder,
  deleteAtExit,
  deleteFolder,
  keepAtExit,
  type Lock,
  ownProcess,
  renamePath,
  stateOfProcess,
} from '../../../node/platform/index.ts';
import { recordName } from './cluster-record.ts';
import { keepFiles } from './keep-files.ts';

/** Matches a temporary folder's name, `leto-cluster-<process>_<random>`, and captures the creating process. */
const namePattern = /^leto-cluster-([0-9a-f]{8}-\d+-\d+)_\w{6}$/;

/** For each folder in use, its lock, and the function that ends its protection from the system's cleaning. */
const protections = new Map<string, { lock: Lock | null; stopKeeping: () => void }>();

/** Creates a folder that is deleted on exit or, if the process is killed, by the next cluster to start. */
export async function createTemporaryFolder(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), `leto-cluster-${ownProcess()}_`));
  deleteAtExit(path);
  protections.set(path, { lock: await claimFolder(path), stopKeeping: keepFiles(path) });
  return path;
}

export async function deleteTemporaryFolder(path: string): Promise<void> {
  const protection = protections.get(path);
  protections.delete(path);
  protection?.stopKeeping();
  // If this fails (a virus scanner may hold a file open), it is retried on exit and when the next cluster starts.
  await deleteFolder(path).then(
    () => keepAtExit(path),
    () => {},
  );
  await protection?.lock?.release();
}

/**
 * Deletes the folder of a temporary cluster, unless somebody has put the data of another cluster there.
 * @throws {LetoError} LETO_DATA_FOREIGN, which says where that data is now
 */
export async function closeTemporaryFolder(path: string, clusterId: string): Promise<void> {
  if (!(await holdsOtherCluster(path, clusterId))) return deleteTemporaryFolder(path);
  keepAtExit(path);
  // Under its own name, the folder would count as abandoned.
  const kept = `${path}-kept`;
  await protections.get(path)?.lock?.release();
  await renamePath(path, kept);
  await deleteTemporaryFolder(path);
  throw new LetoError(
    'LETO_DATA_FOREIGN',
    `the cluster has stopped, but its temporary folder held the data of another cluster, so it is kept as ${kept}; ` +
      'move or delete it',
  );
}

async function holdsOtherCluster(path: string, clusterId: string): Promise<boolean> {
  const names = await readdir(path).catch(() => []);
  const files = ['.', ...names].flatMap((name) => [
    join(name, recordName),
    join(name, 'node.json'),
  ]);
  const texts = files.map((file) => readFile(join(path, file), 'utf8').catch(() => ''));
  const ids = (await Promise.all(texts)).map((text) => jsonFields(text).clusterId ?? clusterId);
  return ids.some((id) => id !== clusterId);
}

/** Deletes the temporary folders of dead processes. A failed deletion is not retried until the next cluster starts. */
export async function deleteAbandonedFolders(): Promise<void> {
  const names = await readdir(tmpdir()).catch(() => []);
  // One at a time, because each lock takes file descriptors that the starting cluster may need.
  for (const name of names) await deleteIfAbandoned(name).catch(() => {});
}

async function deleteIfAbandoned(name: string): Promise<void> {
  const [, creator] = namePattern.exec(name) ?? [];
  if (creator === undefined) return;
  const state = stateOfProcess(creator);
  if (state === 'running' || state === 'unknown') return;
  const path = join(tmpdir(), name);
  const entries = await readdir(path, { withFileTypes: true });
  // A creator locks its folder before it writes to it, so an empty folder may be about to be locked.
  if (state === 'maybeGone' && entries.length === 0) return;

  // Even if the creator is gone, someone may have started a cluster or a single node on the data that it left.
  const nodeFolders = entries.filter((it) => it.isDirectory()).map((it) => join(path, it.name));
  await using locks = new AsyncDisposableStack();
  for (const folder of [path, ...nodeFolders]) {
    const lock = await claimFolder(folder);
    if (lock === null || (state === 'maybeGone' && !lock.isEnforced)) return;
    locks.defer(() => lock.release());
  }
  await rm(path, { recursive: true, force: true });
}
