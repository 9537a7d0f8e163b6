/** Finds out whether any thread of this process has a file open, without opening it. */

import { existsSync, fstatSync, readdirSync, statSync } from 'node:fs';
import { isMacOs, isWindows } from './system.ts';

/** True if this process has the file open. False if descriptors cannot be listed, as on Windows or in a sandbox. */
export function isOpenInProcess(path: string): boolean {
  if (isWindows || !existsSync(path)) return false;
  const file = statSync(path, { bigint: true });
  return listDescriptors().some((descriptor) => {
    try {
      const { dev, ino } = fstatSync(Number(descriptor), { bigint: true });
      return dev === file.dev && ino === file.ino;
    } catch {
      // The descriptor was closed after it was listed.
      return false;
    }
  });
}

function listDescriptors(): string[] {
  try {
    return readdirSync(isMacOs ? '/dev/fd' : '/proc/self/fd');
  } catch {
    return [];
  }
}
