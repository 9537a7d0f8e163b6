/** File operations whose result survives a power loss once their promise resolves. */

import { dirname } from 'node:path';
import { renamePath, syncFolder } from '../../platform/index.ts';
import { BlockingFile } from './blocking-file.ts';

/** Replaces the content of a file atomically: it holds either the old text or the new one. */
export async function replaceFile(path: string, text: string): Promise<void> {
  const temporary = `${path}.new`;
  const file = new BlockingFile(temporary, 'w');
  try {
    file.write(Buffer.from(text), 0);
    file.sync();
  } finally {
    file.close();
  }
  await renamePath(temporary, path);
  syncFolder(dirname(path));
}
