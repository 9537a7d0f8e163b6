/** Runs npm for the build, also from within one of npm's own scripts. */

import { execSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Flags that override the settings inherited from a parent npm process. */
const localInstallFlags =
  '--global=false --location=project --dry-run=false --package-lock-only=false';

/**
 * Runs npm in `cwd` and returns its output. On failure, prints the output and exits this process.
 */
export function npm(command, cwd = '.') {
  try {
    return execSync(`npm ${localInstallFlags} --loglevel=error ${command}`, {
      cwd,
      stdio: 'pipe',
    }).toString();
  } catch ({ stdout, stderr }) {
    process.stderr.write(`"npm ${command}" failed in ${cwd}:\n${stdout}${stderr}`);
    process.exit(1);
  }
}

/**
 * Installs the packages of a folder that has its own package.json, unless they already match its
 * lock file. They are kept out of the project's package.json so that `npm ci` stays fast.
 */
export function installPackages(folder) {
  const lock = readFileSync(join(folder, 'package-lock.json'));
  const installedLock = join(folder, 'node_modules/.installed-lock.json');
  if (existsSync(installedLock) && readFileSync(installedLock).equals(lock)) return;
  const flags = '--include=dev --include=optional --ignore-scripts --no-audit --no-fund';
  npm(`ci --prefix . ${flags}`, folder);
  writeFileSync(installedLock, lock);
}
