/** Packs the existing build as `npm run pack` does, and installs the tarball in test projects. */

import { exec, execFile, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { root } from '../style/source-files.ts';

export const execute = promisify(execFile);
/** Runs a line in the system's shell. On Windows, npm is a script that only a shell can start. */
export const executeLine = promisify(exec);

const manifest: Record<'dependencies' | 'peerDependencies', object> = JSON.parse(
  readFileSync(join(root, 'package.json'), 'utf8'),
);

/** The dependencies and peer dependencies in package.json. */
export const declaredPackages = Object.keys({
  ...manifest.dependencies,
  ...manifest.peerDependencies,
}).sort();

/** For `test`'s `skip`: false when packages can be installed, otherwise the reason to skip. */
export function offline(): string | false {
  const line = 'npm view damerau-levenshtein version --prefer-online --fetch-retries=0';
  const { status } = spawnSync(line, { shell: true, stdio: 'ignore', timeout: 60_000 });
  return status === 0 ? false : 'the npm registry cannot be reached';
}

/**
 * Returns the environment of a user's terminal, without the variables and PATH entries that `npm
 * test` adds.
 */
export function terminalEnvironment(firstOnPath: readonly string[]): NodeJS.ProcessEnv {
  const variables = Object.entries(process.env).filter(([name]) => !/^(npm_|path$)/i.test(name));
  const path = (process.env.PATH ?? '').split(delimiter);
  return {
    ...Object.fromEntries(variables),
    PATH: [...firstOnPath, ...path.filter((entry) => !entry.includes('node_modules'))].join(
      delimiter,
    ),
  };
}

/**
 * Links npm's download cache into `cache`. npx installs and npm logs stay separate, so that the
 * test leaves none behind.
 */
export async function shareDownloads(cache: string): Promise<void> {
  const { stdout } = await executeLine('npm config get cache');
  const downloads = join(stdout.trim(), '_cacache');
  for (const each of [downloads, cache]) mkdirSync(each, { recursive: true });
  symlinkSync(downloads, join(cache, '_cacache'), 'junction');
}

/** Copies the files that a clone would have, including those that are changed or new. */
export async function copyWorkingTree(folder: string): Promise<void> {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const { stdout } = await execute('git', list, { cwd: root });
  for (const file of stdout.split('\0')) {
    if (file && existsSync(join(root, file))) await cp(join(root, file), join(folder, file));
  }
}

/** Packs the package into `folder`, and returns the path of the tarball. */
export async function pack(folder: string): Promise<string> {
  const { stdout } = await execute(process.execPath, ['tools/pack.mjs', folder], { cwd: root });
  return stdout.trim();
}

export async function unpack(tarball: string, folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  await execute('tar', ['-xzf', tarball, '--strip-components=1', '-C', folder]);
}

/**
 * Copies an example into `folder` and unpacks the tarball into its node_modules. The dependencies are linked from this
 * clone, so nothing is downloaded.
 */
export async function createProject(
  example: string,
  folder: string,
  tarball: string,
): Promise<string> {
  const project = join(folder, example);
  await cp(join(root, 'examples', example), project, { recursive: true });
  const modules = join(project, 'node_modules');
  await unpack(tarball, join(modules, 'leto-cluster'));
  for (const name of declaredPackages)
    symlinkSync(join(root, 'node_modules', name), join(modules, name), 'junction');
  return project;
}
