/** Sets up a new Windows installation under Wine, with a Windows build of Node. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { atEnd, type CleanupScope } from '../../helpers/resources.js';
import { missing } from '../../helpers/tools.js';
import { execute } from '../package/packed.js';
import type { Machine } from './machine.js';

export async function startWine(
  owner: CleanupScope,
  folder: string,
  nodeVersion: string,
): Promise<Machine> {
  if (missing('wine')) throw new Error('install Wine: apt-get install wine wine64');
  const nodeFile = await findWindowsNode(folder, nodeVersion);
  const prefix = join(folder, 'wine');
  const env = {
    PATH: process.env.PATH,
    HOME: folder,
    LANG: 'C.UTF-8',
    WINEPREFIX: prefix,
    WINEDEBUG: '-all',
    // Disable Wine's .NET runtime, browser engine, desktop menu entries and crash dialog, which the checks do not need.
    WINEDLLOVERRIDES: 'mscoree=;mshtml=;winemenubuilder.exe=d;winedbg.exe=d',
  };
  // Ignore the output, because Wine's server would keep a pipe open.
  const run = (program: string, ...words: string[]) =>
    once(spawn(program, words, { env, stdio: 'ignore' }), 'exit');
  atEnd(owner, async () => {
    // This kills only the programs of this Wine prefix.
    await run('wineserver', '-k');
    await run('wineserver', '-w');
  });
  // Wait for Wine's server to exit after each setup step. Otherwise Node sees an old version of Windows and refuses to
  // run.
  await run('wineboot', '-i');
  await run('wineserver', '-w');
  await run('wine', 'winecfg', '-v', 'win10');
  await run('wineserver', '-w');
  // Use drive C, because on drive Z programs would see Linux's /proc.
  return { drive: join(prefix, 'drive_c'), node: ['wine', nodeFile], env };
}

async function findWindowsNode(folder: string, nodeVersion: string): Promise<string> {
  if (process.env.WINDOWS_NODE) return resolve(process.env.WINDOWS_NODE);
  if (missing('micromamba'))
    throw new Error('install micromamba, or set WINDOWS_NODE to the path of a node.exe for x64');
  const prefix = join(folder, 'node');
  const source = ['--platform', 'win-64', '--override-channels', '-c', 'conda-forge'];
  await execute('micromamba', ['create', '-y', '-p', prefix, ...source, `nodejs=${nodeVersion}`]);
  return join(prefix, 'node.exe');
}
