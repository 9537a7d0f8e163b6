/** Watches the files that tests depend on, for `npm test -- --watch`. */

import { existsSync, readdirSync, watch } from 'node:fs';
import { join } from 'node:path';

const folders = ['src', 'test', 'tools', 'lessons'];
/** Matches sources and expected outputs, but no swap or backup file of an editor. */
const watchedName = /^[^.#].*\.([cm]?[jt]sx?|css|md|txt)$/;
/** An editor or git writes several times in a row. The change counts once they have paused for this long. */
const quietMs = 100;

/** A recursive `watch` would also watch the installed packages, and on Linux misses a file that was replaced. */
function foldersIn(folder) {
  const inner = readdirSync(folder, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && entry.name !== 'node_modules',
  );
  return [folder, ...inner.flatMap(({ name }) => foldersIn(join(folder, name)))];
}

/** Resolves with the path of the next file that changes, or with null when `signal` aborts. It watches until then. */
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
