/** Reads parts of the files that are too large to read whole: backups and exports. */

import type { FileHandle } from 'node:fs/promises';
import { LetoError } from '../../core/base/index.ts';
import { codeOrMessageOf } from './system-errors.ts';

/** Reads `length` bytes, or fewer if the file ends first. `path` names the file in errors. */
export async function readPart(path: string, file: FileHandle, position: number, length: number) {
  const buffer = Buffer.alloc(length);
  for (let at = 0; at < length;) {
    const read = file.read(buffer, at, length - at, position + at);
    const { bytesRead } = await orUnreadable(path, read);
    if (bytesRead === 0) return buffer.subarray(0, at);
    at += bytesRead;
  }
  return buffer;
}

/** @throws {LetoError} LETO_FILE_UNREADABLE if `read` fails */
export function orUnreadable<T>(path: string, read: Promise<T>): Promise<T> {
  return read.catch((error) => {
    const message = `can't read ${path} (${codeOrMessageOf(error)}); check the name`;
    throw new LetoError('LETO_FILE_UNREADABLE', message);
  });
}
