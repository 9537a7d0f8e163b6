/**
 * `npm run tool -- windows:test [names]`: runs the quick tier with a Windows build of Node under Wine. The build is this
 * clone's, because the build tools in node_modules are those for Linux.
 */

import { readFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { version } from 'esbuild';
import { temporaryFolder } from '../../helpers/resources.ts';
import { copyWorkingTree, execute, unpack } from '../package/packed.ts';
import { root } from '../style/source-files.ts';
import { beyondWine } from './beyond-wine.ts';
import { runNode, runWithCleanups } from './machine.ts';
import { startWine } from './wine.ts';

const testsMsMax = 60 * 60_000;

await runWithCleanups(async (cleanups, signal) => {
  const filters = titlesToLeaveOut().map((title) => `--without=${title}`);
  const machine = await startWine(cleanups, temporaryFolder(cleanups, 'windows'));
  const project = join(machine.drive, 'project');
  await copyWorkingTree(project);
  await cp(join(root, 'node_modules'), join(project, 'node_modules'), {
    recursive: true,
    verbatimSymlinks: true,
  });
  await cp(join(root, 'dist/app'), join(project, 'dist/app'), { recursive: true });
  await addEsbuildForWindows(project);
  const words = ['test/runner/run-tests.ts', ...filters, ...process.argv.slice(2)];
  return runNode(cleanups, machine, words, { cwd: project, timeout: testsMsMax, signal });
});

/** The tests of components load them through esbuild, which has a package for each platform. */
async function addEsbuildForWindows(project: string): Promise<void> {
  const words = ['pack', `@esbuild/win32-x64@${version}`, '--pack-destination', project];
  const tarball = join(project, (await execute('npm', words)).stdout.trim());
  await unpack(tarball, join(project, 'node_modules/@esbuild/win32-x64'));
}

/** Prints each test with its reason. */
function titlesToLeaveOut(): string[] {
  return Object.entries(beyondWine).flatMap(([reason, files]) => {
    process.stdout.write(`Left out. ${reason}:\n`);
    return Object.entries(files).flatMap(([file, titles]) => {
      const source = readFileSync(join(root, 'test', file), 'utf8');
      for (const title of titles) {
        if (!source.includes(title))
          throw new Error(`${file} has no test "${title}"; update beyond-wine.ts`);
        process.stdout.write(`  ${title} (${file})\n`);
      }
      return titles;
    });
  });
}
