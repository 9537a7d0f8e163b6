/**
 * The lab starters as earlier releases generated them. Students keep their copies, so these must
 * keep working.
 */

import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CleanupScope, temporaryFolder } from '../../helpers/resources.ts';
import { missing, pythonName } from '../../helpers/tools.ts';
import { fixtureNames, fixtureText } from './format-fixtures.ts';

/** One starter for each version of the lab's protocol. */
export const starters = [
  { protocol: 2, commit: 'f3c0a47', language: 'js', lastStage: 'kv', skip: false },
  {
    protocol: 3,
    commit: '1bd065a',
    language: 'python',
    lastStage: 'snapshots',
    skip: missing(pythonName()),
  },
  { protocol: 4, commit: '79c388d', language: 'go', lastStage: 'snapshots', skip: missing('go') },
] as const;

const layouts = {
  js: { ending: 'mjs', command: [process.execPath, 'raft.mjs'] },
  python: { ending: 'py', command: [pythonName(), 'raft.py'] },
  go: { ending: 'go', command: ['./raft'] },
};

/** Writes a starter into a new folder, with empty handlers or with the solution, and returns how to run it. */
export function releasedStarter(
  t: CleanupScope,
  commit: string,
  language: keyof typeof layouts,
  file: 'raft' | 'solution',
) {
  const { ending, command } = layouts[language];
  const read = (name: string) => fixtureText(commit, `starter-${language}/${name}`);
  const cwd = temporaryFolder(t);
  writeFileSync(join(cwd, `raft.${ending}`), read(`${file}.${ending}`));
  const others = fixtureNames(commit, `starter-${language}`).filter(
    (name) => !/^(raft|solution)\./.test(name),
  );
  for (const name of others) writeFileSync(join(cwd, name), read(name));
  if (language === 'go') execFileSync('go', ['build'], { cwd });
  return { cwd, command };
}
