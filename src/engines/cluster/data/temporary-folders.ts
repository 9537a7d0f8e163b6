/**
 * Data folders of temporary clusters. A folder's name identifies the process that created it, so the next cluster to
 * start can clean up after a killed process, and no signal handler is needed.
 */

import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  deleteAtExit,
  deleteFolder,
  keepAtExit,
  ownProcess,
  stateOfProcess,
} from '../../../node/platform/index.js';
import { keepFiles } from './keep-files.js';

/** Matches a temporary folder's name, `leto-cluster-<process>-<random>`, and captures the creating process. */
const namePattern = /^leto-cluster-([0-9a-f]{8}-\d+-\d+)-\w{6}$/;

/** For each folder in use, the function that ends its protection from the system's cleaning. */
const protections = new Map<string, () => void>();

/** Creates a folder that is deleted on exit or, if the process is killed, by the next cluster to start. */
export async function createTemporaryFolder(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), `leto-cluster-${ownProcess()}-`));
  deleteAtExit(path);
  protections.set(path, keepFiles(path));
  return path;
}

export async function deleteTemporaryFolder(path: string): Promise<void> {
  protections.get(path)?.();
  protections.delete(path);
  // If this fails (a virus scanner may hold a file open), it is retried on exit and when the next cluster starts.
  await deleteFolder(path).then(
    () => keepAtExit(path),
    () => {},
  );
}

/** Deletes the temporary folders of dead processes. A failed deletion is not retried until the next cluster starts. */
export async function deleteAbandonedFolders(): Promise<void> {
  const names = await readdir(tmpdir()).catch(() => []);
  const isAbandoned = (name: string) => {
    const [, maker] = namePattern.exec(name) ?? [];
    return maker !== undefined && stateOfProcess(maker) === 'gone';
  };
  await Promise.allSettled(
    names
      .filter(isAbandoned)
      .map((name) => rm(join(tmpdir(), name), { recursive: true, force: true })),
  );
}
