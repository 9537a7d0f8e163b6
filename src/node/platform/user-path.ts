/**
 * Expands `~` in user-supplied paths. A Unix shell does that itself, but cmd.exe, Windows PowerShell, `-raftdir=~/x`,
 * settings files and programs pass `~` on unchanged.
 */

import { readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { badOption } from '../../core/base/index.ts';
import { isClutter } from './clutter.ts';

/** The spellings of the home folder in the common shells, alone or before a separator. */
const homeForm = /^(?:~|\$HOME|\$\{HOME\}|\$env:USERPROFILE|%USERPROFILE%)(?=$|[\\/])/i;

/** A URL with a login, or `user:password@host`. A single letter before the colon is a drive. */
const loginForm = /^(?:[a-z][\w+.-]+:\/\/|(?![a-z]:)[^\\/:]*:).*(?:@|password=)/is;

/**
 * Expands a leading `~` to the home folder. Other paths, including this function's own results, are returned unchanged.
 * @throws {LetoError} LETO_BAD_OPTION if the unexpanded path holds data. Release 0.1.0 stored it in a folder named `~`,
 * and ignoring that folder would silently start a new, empty cluster. Also for a login, so that its password is
 * neither shown in an error nor made the name of a file.
 */
export function userPath(path: string): string {
  if (loginForm.test(path) && !holdsAnything(path))
    throw badOption(
      'a file or folder is expected, not an address with a login; write one with such a name as ./name',
    );
  const expanded = expandHome(path);
  if (expanded === path || !holdsAnything(path)) return expanded;
  throw badOption(
    `${path} means "${expanded}", but "${resolve(path)}" exists; write the full path of one of them, in quotes`,
  );
}

/** @throws {LetoError} LETO_BAD_OPTION when the path starts with `~` or the like, and this user has no home folder */
export function expandHome(path: string): string {
  const [prefix] = homeForm.exec(path) ?? [];
  if (prefix === undefined) return path;
  const home = homeOfUser();
  if (home === null) throw badOption(`this user has no home folder; write ${path} as a full path`);
  return join(home, path.slice(prefix.length).replaceAll('\\', sep));
}

export function homeOfUser(): string | null {
  try {
    return homedir() || null;
  } catch {
    return null;
  }
}

function holdsAnything(path: string): boolean {
  try {
    return !statSync(path).isDirectory() || !readdirSync(path).every(isClutter);
  } catch (error) {
    // A path that this user cannot read may still hold data.
    return (error as NodeJS.ErrnoException).code === 'EACCES';
  }
}
