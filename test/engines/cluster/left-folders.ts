/** Makes temporary cluster folders as other processes would leave them. */

import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { claimFolder, ownProcess } from '../../../src/node/platform/index.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import { atEnd, type CleanupScope, temporaryFolder } from '../../helpers/resources.ts';

const [space, pid, start] = ownProcess().split('-');
/** Higher than any pid that a system gives out. */
const unusedPid = 2 ** 30;

export const creators = {
  running: ownProcess(),
  gone: `${space}-${unusedPid}-${start}`,
  foreign: `00000000-${unusedPid}-${start}`,
  /** Either its pid has been reused, or it runs under an emulator. */
  withOtherStart: `${space}-${pid}-${Number(start) + 1}`,
};

/** Keeps the clusters of other test processes from cleaning up this test's folders. */
export function usePrivateTmpdir(t: CleanupScope): void {
  const variable = isWindows ? 'TEMP' : 'TMPDIR';
  const before = tmpdir();
  process.env[variable] = temporaryFolder(t);
  atEnd(t, () => Object.assign(process.env, { [variable]: before }));
}

/** Creates the folder `leto-cluster-<suffix>` with one node's folder in it, and returns its path. */
export function leaveFolder(suffix: string): string {
  const folder = join(tmpdir(), `leto-cluster-${suffix}`);
  mkdirSync(join(folder, 'n1'), { recursive: true });
  return folder;
}

export async function whileLocked(folder: string, task: () => Promise<void>): Promise<void> {
  const lock = (await claimFolder(folder)) ?? assert.fail(`${folder} is locked already`);
  await task().finally(lock.release);
}
