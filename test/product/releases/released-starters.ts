/** The starters of the lab as release 0.2.0 wrote them. Students keep their copies, so these must go on working. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pythonName } from '../../../src/node/platform/index.js';
import { type Ending, temporaryFolder } from '../../helpers/resources.js';
import { fixtureText } from './format-fixtures.js';

/** Writes a starter into a new folder, with empty handlers or with the solution, and returns how to run it. */
export function releasedStarter(t: Ending, language: 'js' | 'python', file: 'raft' | 'solution') {
  const [runner, ending] = language === 'js' ? [process.execPath, 'mjs'] : [pythonName(), 'py'];
  const read = (name: string) => fixtureText('e392ced', `starter-${language}/${name}.${ending}`);
  const cwd = temporaryFolder(t);
  writeFileSync(join(cwd, `raft.${ending}`), read(file));
  writeFileSync(join(cwd, `plumbing.${ending}`), read('plumbing'));
  return { cwd, command: [runner, `raft.${ending}`] };
}
