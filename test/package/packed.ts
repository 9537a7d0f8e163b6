/** Packs this package as `npm pack` does, but from what is built already, and gives it to projects. */

import { exec, execFile } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../style/source-files.js';

export const execute = promisify(execFile);
/** Runs a line in the system's shell. On Windows, npm is a script that only a shell can start. */
export const executeLine = promisify(exec);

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
  const line = `npm pack --ignore-scripts --pack-destination "${folder}"`;
  const { stdout } = await executeLine(line, { cwd: root });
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
    symlinkSync(join(root, 'node_modules', name), join(modules, name), 'junction');
  return project;
}
