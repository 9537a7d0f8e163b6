/** Packs this package as `npm pack` does, but from what is built already, and gives it to projects. */

import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../style/source-files.js';

export const execute = promisify(execFile);

/** What packing needs besides the packed files. */
const alsoNeeded = ['package.json', 'README.md', 'LICENSE', 'tools'];

/** Packs the package in a new folder, and returns the path of the tarball. */
export async function pack(folder: string): Promise<string> {
  const source = join(folder, 'source');
  const { files } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    readonly files: readonly string[];
  };
  for (const name of [...alsoNeeded, ...files]) {
    cpSync(join(root, name), join(source, name), { recursive: true });
  }
  await execute(process.execPath, ['tools/manifest.mjs', 'write'], { cwd: source });
  const { stdout } = await execute('npm', ['pack', '--ignore-scripts'], { cwd: source });
  return join(source, stdout.trim());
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
  const own = join(modules, 'leto-cluster');
  mkdirSync(own, { recursive: true });
  await execute('tar', ['-xzf', tarball, '--strip-components=1', '-C', own]);
  for (const name of ['level', 'piscina', 'ioredis']) {
    const target = join(root, 'node_modules', name);
    if (existsSync(target)) symlinkSync(target, join(modules, name));
  }
  return project;
}
