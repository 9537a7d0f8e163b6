/**
 * Builds an earlier commit from the git history, so that tests can run its programs next to the
 * current ones. It needs git and a full clone. The build uses the current packages, and is cached
 * in dist/releases.
 */

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'esbuild';

const run = promisify(execFile);

const root = fileURLToPath(new URL('../../../', import.meta.url));
const builds = join(root, 'dist', 'releases');

/** Returns a folder in which the programs in `bin` are those of the commit. */
export async function releaseBuild(commit: string): Promise<string> {
  const folder = join(builds, commit);
  if (existsSync(folder)) return folder;
  await mkdir(builds, { recursive: true });
  // Test files run concurrently, so build in a temporary folder and rename it when it is complete.
  const draft = await mkdtemp(`${folder}-`);
  try {
    await checkOut(commit, draft);
    await rm(join(draft, 'test'), { recursive: true });
    await compile(draft);
    await rename(draft, folder).catch((error) => {
      if (!existsSync(folder)) throw error;
    });
    return folder;
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

/** Writes the files of a commit into an empty folder. */
async function checkOut(commit: string, folder: string): Promise<void> {
  const options = { cwd: root, env: { ...process.env, GIT_INDEX_FILE: join(folder, 'index') } };
  await run('git', ['read-tree', commit], options).catch((cause) => {
    const advice = 'install git, and run "git fetch --unshallow" in a shallow clone';
    throw new Error(`commit ${commit} cannot be read from the history; ${advice}`, { cause });
  });
  await run('git', ['checkout-index', '--all', `--prefix=${folder}/`], options);
}

/** Builds a checkout. Commits that have tools/bundle.mjs are bundled with it, and older ones are only transpiled. */
async function compile(folder: string): Promise<void> {
  if (existsSync(join(folder, 'tools/bundle.mjs'))) {
    // Some commits bundle with rollup, which is now installed only in test/node_modules.
    await symlink(join(root, 'test/node_modules'), join(folder, 'tools/node_modules'), 'junction');
    // Others name a package's file by its path.
    await symlink(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
    await run(process.execPath, ['tools/bundle.mjs'], { cwd: folder });
    return;
  }
  const files = await readdir(join(folder, 'src'), { recursive: true });
  await build({
    absWorkingDir: folder,
    entryPoints: files
      .filter((file) => /(?<!\.d)\.tsx?$/.test(file))
      .map((file) => join('src', file)),
    outbase: '.',
    outdir: 'dist',
    platform: 'node',
    format: 'esm',
    target: 'node26',
  });
}
