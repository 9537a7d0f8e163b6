/** Paths that do not name an ordinary file: devices, and the names that Windows reserves. */

import { statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { win32 } from 'node:path';
import { isWindows } from './system.ts';

type Device = 'null' | 'stdout' | 'stderr';

/**
 * Device paths that are emulated, because scripts pass them on every system. Windows has no such files, and elsewhere
 * opening /dev/stdout fails when it is a socket and truncates it when it is a file.
 */
const devices = new Map<string, Device>([
  ['/dev/null', 'null'],
  ['/dev/stdout', 'stdout'],
  ['/dev/fd/1', 'stdout'],
  ['/dev/stderr', 'stderr'],
  ['/dev/fd/2', 'stderr'],
]);

/** Windows device names. Node would create real files with these names, which Explorer cannot delete. */
const windowsDevices = new Map<string, Device>([
  ['nul', 'null'],
  ['\\\\.\\nul', 'null'],
  ['con', 'stdout'],
]);

export function deviceOf(path: string, onWindows = isWindows): Device | undefined {
  return devices.get(path) ?? (onWindows ? windowsDevices.get(path.toLowerCase()) : undefined);
}

/** True for a device or a pipe, which is written directly and must never be renamed, replaced or deleted. */
export function isDevice(path: string): boolean {
  if (deviceOf(path)) return true;
  try {
    const stats = statSync(path);
    return !stats.isFile() && !stats.isDirectory();
  } catch {
    // Treat the path as a regular file. Writing to it will report any real error.
    return false;
  }
}

/** Writes to a path for which `isDevice` is true. */
export async function writeToDevice(path: string, text: string): Promise<void> {
  const device = deviceOf(path);
  if (device === undefined) await writeFile(path, text);
  else if (device !== 'null') await new Promise((resolve) => process[device].write(text, resolve));
}

/** Names that Windows reserves or misreads: it drops a trailing dot or space, and a colon selects a data stream. */
const forbiddenOnWindows = /^(con|prn|aux|nul|com[1-9]|lpt[1-9])(\.|$)|[<>:"|?*]|[. ]$/i;

/**
 * Rejects a path with a name that Windows forbids. Node bypasses Windows' naming rules, but LevelDB and Explorer do
 * not, so they would resolve the path differently.
 * @throws an error with the code EINVAL, whose message is the reason
 */
export function checkPathNames(path: string, onWindows = isWindows): void {
  if (!onWindows) return;
  const normal = win32.normalize(path);
  const names = normal.slice(win32.parse(normal).root.length).split(win32.sep);
  const name = names.find((each) => each !== '.' && each !== '..' && forbiddenOnWindows.test(each));
  if (name === undefined) return;
  throw Object.assign(new Error(`Windows does not allow the name "${name}"`), { code: 'EINVAL' });
}
