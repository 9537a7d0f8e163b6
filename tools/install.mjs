/**
 * Installs the npm packages of a folder that has its own package.json (`test`, or a tool's folder), and links them into
 * dist. Usage: `node tools/install.mjs test`.
 */

import { existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { installPackages } from './npm.mjs';

const [folder] = process.argv.slice(2);
installPackages(folder);

// The compiled code runs from dist, and looks for its packages there.
const link = join('dist', folder, 'node_modules');
if (!existsSync(link)) {
  // Remove any dangling link, which is left behind when the clone is moved.
  await rm(link, { force: true });
  mkdirSync(join('dist', folder), { recursive: true });
  symlinkSync(resolve(folder, 'node_modules'), link, 'junction');
}
