/** Formats the shell commands that we suggest to the user, for the current platform. */

import { existsSync, readFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { isMacOs, isWindows } from './system.ts';

/** Quotes a word where needed: for cmd and PowerShell on Windows, and for sh elsewhere. */
export function shellWord(word: string, onWindows = isWindows): string {
  if (onWindows) return /^[\p{L}\p{N}_.:/\\-]+$/u.test(word) ? word : `"${word}"`;
  return /^[\p{L}\p{N}_.:/-]+$/u.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** Searches PATH, skipping the folders that npm and npx add, because the user's shell does not have them. */
export function isOnPath(file: string): boolean {
  return (process.env.PATH ?? '')
    .split(delimiter)
    .some((folder) => !folder.includes('node_modules') && existsSync(join(folder, file)));
}

/** True if npx has downloaded the package in this folder from a registry, so that `npx <name>` starts it again. */
export function isFromNpx(packageFolder: string): boolean {
  const project = join(packageFolder, '..', '..');
  if (basename(join(project, '..')) !== '_npx') return false;
  try {
    const { dependencies } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'));
    // A tarball or a git URL stands here in place of a version.
    return /^[\^~]?\d/.test(dependencies[basename(packageFolder)]);
  } catch {
    return false;
  }
}

/** Adds `.cmd` on Windows, so that PowerShell skips npm's .ps1 shim, which may be blocked and swallows `--`. */
export function npmProgramName(name: string): string {
  return isWindows ? `${name}.cmd` : name;
}

/** Whether this platform can run redis-server for us. That needs Unix sockets and signals, so Windows cannot. */
export const runsRedis = !isWindows;

export const redisInstallAdvice = isWindows
  ? 'on Windows, run it in WSL, and install Redis there with: sudo apt install redis-server'
  : `install it with: ${isMacOs ? 'brew install redis' : 'sudo apt install redis-server, or dnf install valkey'}`;
