/** File operations whose result survives a power loss once their promise resolves. */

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

/** Calls fsync on the descriptor, because under Yarn Plug'n'Play a file handle has no `sync` method. */
export function syncFile({ fd }: OpenFile): Promise<void> {
  return syncDescriptor(fd);
}

/** Calls fdatasync, which makes a file's data durable but not its timestamps. */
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
