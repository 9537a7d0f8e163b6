/**
 * Expands `~` in user-supplied paths. A Unix shell does that itself, but cmd.exe, Windows PowerShell, `-raftdir=~/x`,
 * settings files and programs pass `~` on unchanged.
 */

import { readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { badOption } from '../../core/base/index.ts';
import { isClutter } from './clutter.ts';

export interface PathCare {
  /** Warns that `~` was not expanded because a folder of that name holds data. Default: `process.emitWarning`. */
  readonly warn?: (message: string) => void;
  /** True when a path holds something worth keeping. The default is a file, or a folder that is not empty. */
  readonly isInUse?: (path: string) => boolean;
}

/** The spellings of the home folder in the common shells, alone or before a separator. */
const homeForm = /^(?:~|\$HOME|\$\{HOME\}|\$env:USERPROFILE|%USERPROFILE%)(?=$|[\\/])/i;

/**
 * Expands a leading `~` to the home folder, unless data already exists under a folder literally named `~`. Other paths,
 * including this function's own results, are returned unchanged.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function userPath(path: string, care: PathCare = {}): string {
  return choosePath(path, expandHome(path), care);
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

/**
 * Chooses between the literal and the expanded form of a path. Earlier releases did not expand paths, so data may live
 * in a folder named `~`. Ignoring that folder would silently start a new, empty cluster.
 * @throws {LetoError} LETO_BAD_OPTION when both are in use
 */
export function choosePath(literal: string, intended: string, care: PathCare = {}): string {
  const { isInUse = holdsAnything } = care;
  const [kept, other] = [resolve(literal), resolve(intended)];
  if (kept === other) return intended;
  if (isInUse(kept) && isInUse(other))
    throw badOption(
      `both "${kept}" and "${other}" are in use; write the full path of one of them, in quotes`,
    );
  return (
    keepIfInUse(literal, `move it to "${other}", or write its full path in quotes`, care) ??
    intended
  );
}

/** If the unexpanded path `literal` already holds data, warns and returns its absolute path. Otherwise null. */
export function keepIfInUse(literal: string, advice: string, care: PathCare): string | null {
  const { warn = (message) => process.emitWarning(message), isInUse = holdsAnything } = care;
  const kept = resolve(literal);
  if (!isInUse(kept)) return null;
  warn(`using "${kept}", which already exists; ${advice}`);
  return kept;
}

function holdsAnything(path: string): boolean {
  try {
    return !statSync(path).isDirectory() || !readdirSync(path).every(isClutter);
  } catch (error) {
    // A path that this user cannot read may still hold data.
    return (error as NodeJS.ErrnoException).code === 'EACCES';
  }
}
