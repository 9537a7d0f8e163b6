/**
 * Writes the tarball for users: `npm run pack -- [folder]`. npm runs `prepack` first. This script packs a copy of the
 * package, whose package.json omits the parts that only an install from git needs. Those are `prepare` and
 * `bundleDependencies`. The copy's pages link to no file that the package lacks.
 *
 * npm prints a warning for a tarball that has a `prepare` script. A tarball from plain `npm pack` works too, but causes
 * that warning.
 */

import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { npm } from './npm.mjs';
import { packedPage } from './package-links.mjs';

const destination = resolve(process.argv[2] ?? '.');
const { scripts, bundleDependencies, devDependencies, allowScripts, ...manifest } = JSON.parse(
  readFileSync('package.json', 'utf8'),
);

/** npm 12 prints an object with a field for each package, and earlier versions a list. */
function pack(flags, cwd) {
  return Object.values(JSON.parse(npm(`pack --json --ignore-scripts ${flags}`, cwd)))[0];
}

mkdirSync(destination, { recursive: true });
const staging = mkdtempSync(join('dist', 'package-'));
try {
  // Build the bundles afresh, and copy only the type declarations from dist/app. The tests run this script without
  // `prepack`, so dist/app may hold the development build.
  execFileSync(process.execPath, ['tools/bundle.mjs', '--for-users', '--into', staging]);
  const paths = pack('--dry-run').files.map(({ path }) => path);
  for (const path of paths) {
    if (path.startsWith('dist/app/') && !/\.d\.c?ts$/.test(path)) continue;
    mkdirSync(dirname(join(staging, path)), { recursive: true });
    if (path.endsWith('.md')) writeFileSync(join(staging, path), packedPage(path, paths, manifest));
    else copyFileSync(path, join(staging, path));
  }
  const published = { ...manifest, scripts: { start: scripts.start } };
  writeFileSync(join(staging, 'package.json'), `${JSON.stringify(published, null, 2)}\n`);
  const { filename } = pack(`--pack-destination "${destination}"`, staging);
  process.stdout.write(`${join(destination, filename)}\n`);
} finally {
  await rm(staging, { recursive: true, force: true });
}
