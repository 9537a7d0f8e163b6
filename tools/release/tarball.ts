/** Packs the release, and tries the tarball in an empty project as a user would. */

import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { outputOf, ReleaseError, run } from './commands.ts';

interface Manifest {
  readonly name: string;
  readonly version: string;
}

export function readManifest(): Manifest {
  return JSON.parse(readFileSync('package.json', 'utf8'));
}

/** Packs the checkout in `folder`. Returns the path of the tarball, once the program in it has passed its own `check`. */
export function packAndCheck(folder = '.'): string {
  const { name, version } = readManifest();
  const tarball = resolve(folder, `${name}-${version}.tgz`);
  run(['npm', 'run', '--silent', 'pack'], folder);
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'leto-release-'));
  const project = scratch.path;
  writeFileSync(join(project, 'package.json'), '{ "private": true }\n');
  run(['npm', 'install', '--no-fund', tarball], project);
  const reported = outputOf(['npx', '--no-install', name, '--version'], project);
  if (reported !== version)
    throw new ReleaseError(
      `The installed program reports "${reported}" instead of ${version}. Check ${tarball}.`,
    );
  run(['npx', '--no-install', name, 'check', '--seconds', '5'], project);
  return tarball;
}
