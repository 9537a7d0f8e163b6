/** Changes to files that survive a power loss once they resolve. */

import { fdatasync, fsync } from 'node:fs';
import { open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { renamePath, syncFolder } from '../../platform/index.js';

export const fileMode = 0o600;

interface OpenFile {
  readonly fd: number;
}

const syncDescriptor = promisify(fsync);

/** Makes a file durable. Under Yarn's Plug'n'Play a file handle has no `sync` of its own. */
export function syncFile({ fd }: OpenFile): Promise<void> {
  return syncDescriptor(fd);
}

/** Makes the bytes of a file durable, but not its times. */
export function syncFileData({ fd }: OpenFile): Promise<void> {
  return new Promise((resolve, reject) =>
    fdatasync(fd, (error) => (error ? reject(error) : resolve())),
  );
}

/** Replaces the content of a file atomically: it holds either the old text or the new one. */
export async function replaceFile(path: string, text: string): Promise<void> {
  const temporary = `${path}.new`;
  const handle = await open(temporary, 'w', fileMode);
  try {
    await handle.writeFile(text);
    await syncFile(handle);
  } finally {
    await handle.close();
  }
  await renamePath(temporary, path);
  await syncFolder(dirname(path));
}
