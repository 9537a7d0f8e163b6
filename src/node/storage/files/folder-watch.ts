/**
 * Notices, with one `stat`, that a folder was deleted, moved or replaced, or that a file in it was. It is cheap enough
 * for every write. Asking about the written file would not be: Linux then gives the next write a new timestamp, which
 * slows its sync by half.
 */

import { type Stats, statSync } from 'node:fs';

/** A file system's clock may tick this slowly, so a newer timestamp could stay the same after another change. */
const tickMsMax = 20;

export class FolderWatch {
  readonly #path: string;
  readonly #check: () => void;
  /** The folder as it was before `#check` last passed. */
  #checked: Stats | null = null;

  /** `check` throws unless the files that matter are in their place. */
  constructor(path: string, check: () => void) {
    this.#path = path;
    this.#check = check;
  }

  /** Runs the check, unless the folder is known to be unchanged since it last passed. */
  checkIfChanged(): void {
    const found = this.#stat();
    const checked = this.#checked;
    if (found && found.ctimeMs === checked?.ctimeMs && found.ino === checked.ino) return;
    const isSettled = found && Math.abs(Date.now() - found.ctimeMs) > tickMsMax;
    this.#check();
    this.#checked = isSettled ? found : null;
  }

  #stat(): Stats | null {
    try {
      return statSync(this.#path);
    } catch {
      // The check decides what the error means.
      return null;
    }
  }
}
