/** Packs this package as `npm pack` does, but from what is built already, and gives it to projects. */

import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../style/source-files.js';

export const execute = promisify(execFile);

const manifest: Record<'dependencies' | 'peerDependencies', object> = JSON.parse(
  readFileSync(join(root, 'package.json'), 'utf8'),
);

/** The packages that package.json asks a user's project to have. */
export const declaredPackages = Object.keys({
  ...manifest.dependencies,
  ...manifest.peerDependencies,
}).sort();

/** Packs the package into `folder`, and returns the path of the tarball. */
export async function pack(folder: string): Promise<string> {
  const flags = ['--ignore-scripts', '--pack-destination', folder];
  const { stdout } = await execute('npm', ['pack', ...flags], { cwd: root });
  // npm 10 announces the script `prepare` first.
  return join(folder, stdout.trim().split('\n').at(-1) ?? '');
}

export async function unpack(tarball: string, folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  await execute('tar', ['-xzf', tarball, '--strip-components=1', '-C', folder]);
}

/** Copies an example to `folder` as a project whose packages are those of this clone. */
export async function createProject(
  example: string,
  folder: string,
  tarball: string,
): Promise<string> {
  const project = join(folder, example);
  cpSync(join(root, 'examples', example), project, { recursive: true });
  const modules = join(project, 'node_modules');
  await unpack(tarball, join(modules, 'leto-cluster'));
  for (const name of declaredPackages)
    symlinkSync(join(root, 'node_modules', name), join(modules, name));
  return project;
}
