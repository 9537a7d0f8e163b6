/** The section of `bench:peers` that grades the lab's model solutions. docs/performance.md describes its method. */

import { once } from 'node:events';
import { join } from 'node:path';
import { missing } from '../../test/helpers/tools.ts';
import type { Build } from './builds.ts';
import { launch, newFolder, removeFolder } from './processes.ts';
import type { PeerSettings } from './settings.ts';
import { comparison, type FigureRow, inRounds, namesOf } from './tables.ts';

const checkSecondsMax = 600;
const javaScript = { lang: 'js', interpreter: process.execPath, file: 'raft.mjs' };
const python = { lang: 'python', interpreter: 'python3', file: 'raft.py' };

const checks = [
  {
    label: 'The first stage, in JavaScript',
    starter: javaScript,
    flags: ['--stage', 'election'],
    rounds: 3,
  },
  { label: 'All six stages, in JavaScript', starter: javaScript, flags: [], rounds: 1 },
  { label: 'All six stages, in Python', starter: python, flags: [], rounds: 1 },
];

async function runLab(build: Build, ...args: string[]): Promise<void> {
  const child = launch([process.execPath, build.programFile, 'lab', ...args], 'ignore');
  const [code] = await once(child, 'exit');
  if (code !== 0) throw new Error(`lab ${args[0]} failed for ${build.name}`);
}

async function timeCheck(build: Build, { starter, flags }: (typeof checks)[number]) {
  const folder = newFolder();
  await runLab(build, 'init', folder, '--solution', '--lang', starter.lang);
  const node = [starter.interpreter, join(folder, starter.file)];
  const beganMs = performance.now();
  await runLab(
    build,
    'check',
    '--no-save',
    `--timeout=${checkSecondsMax}`,
    ...flags,
    '--',
    ...node,
  );
  const seconds = (performance.now() - beganMs) / 1000;
  removeFolder(folder);
  return { seconds };
}

export async function labSection({ builds, rounds }: PeerSettings): Promise<string> {
  const rows: FigureRow[] = [];
  for (const check of checks) {
    if (check.starter === python && missing('python3')) continue;
    const measure = (build: Build) => timeCheck(build, check);
    const figure = await inRounds(rounds ?? check.rounds, builds, measure, rows.length);
    rows.push([check.label, figure('seconds')]);
  }
  return comparison('`lab check`, s', namesOf(builds), rows);
}
