/** How this desktop opens a file in the user's browser. */

import { existsSync } from 'node:fs';
import { homedir, release, tmpdir } from 'node:os';
import { isMacOs, isWindows } from './system.ts';

/** True where files are opened with xdg-open. macOS, Windows and WSL use other commands. */
export function usesXdgOpen(): boolean {
  return !isMacOs && !isWindows && !/microsoft/i.test(release());
}

/** Returns a folder that the browser can read. A snap-packaged browser sees only non-hidden files under home. */
export function folderForBrowser(): string {
  return existsSync('/snap') ? homedir() : tmpdir();
}
