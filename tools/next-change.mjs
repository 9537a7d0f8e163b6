/** Watches the files that tests depend on, for `npm test -- --watch`. */

import { existsSync, readdirSync, watch } from 'node:fs';
import { join } from 'node:path';

const folders = ['src', 'test', 'tools', 'lessons'];
/** Matches sources and expected outputs, but not an editor's swap or backup files. */
const watchedName = /^[^.#].*\.([cm]?[jt]sx?|css|md|txt)$/;
/**
 * Editors and git write several times in a row, so a change is reported only after this long
 * without writes.
 */
const quietMs = 100;

/**
 * Lists the folders to watch one by one. A recursive `watch` would include node_modules, and on
 * Linux it misses files that are replaced.
 */
function foldersIn(folder) {
  const inner = readdirSync(folder, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && entry.name !== 'node_modules',
  );
  return [folder, ...inner.flatMap(({ name }) => foldersIn(join(folder, name)))];
}

/**
 * Resolves with the path of the next file that changes, or with null when `signal` aborts. The
 * watchers stay open until `signal` aborts.
 */
export function nextChange(signal) {
  return new Promise((resolve) => {
    let timer;
    for (const folder of folders.filter(existsSync).flatMap(foldersIn)) {
      const watcher = watch(folder, { signal }, (_, name) => {
        if (!watchedName.test(name)) return;
        clearTimeout(timer);
        timer = setTimeout(resolve, quietMs, join(folder, name));
      });
      // Windows reports the deletion of a watched folder as an error.
      watcher.on('error', () => resolve(folder));
    }
    signal.addEventListener('abort', () => resolve(null));
  });
}
