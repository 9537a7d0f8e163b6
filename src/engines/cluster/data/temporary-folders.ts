/**
 * The folders of clusters that are deleted at the end. The name of each says which process made it, so
 * that the next start can delete what a killed process left, without a handler of signals.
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

/** `leto-cluster-<process>-<random>` */
const namePattern = /^leto-cluster-([0-9a-f]{8}-\d+-\d+)-\w{6}$/;

/** Creates a folder that is deleted when the process exits, or after its death by the next start. */
export async function createTemporaryFolder(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), `leto-cluster-${ownProcess()}-`));
  deleteAtExit(path);
  return path;
}

export async function deleteTemporaryFolder(path: string): Promise<void> {
  // What a virus scanner or an open window still holds is left to the exit, and then to the next start.
  await deleteFolder(path).then(
    () => keepAtExit(path),
    () => {},
  );
}

/** Deletes the folders of processes that are gone. What cannot be deleted is left to the next start, without a wait. */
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
