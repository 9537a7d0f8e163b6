/** Nodes that were written against a release get the same grade today. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pythonName } from '../../../src/node/platform/index.js';
import { checkLab } from '../../../src/programs/library/lab.js';
import { missing } from '../../helpers/tools.js';
import { releasedStarter } from './released-starters.js';

const skips = { js: false, python: missing(pythonName()), go: missing('go') };

for (const [commit, language] of [
  ['e392ced', 'js'],
  ['e392ced', 'python'],
  ['f3c0a47', 'js'],
  ['f3c0a47', 'python'],
  ['f3c0a47', 'go'],
] as const) {
  const skip = skips[language];

  test(`the solution of ${commit} in ${language} passes every stage`, { skip }, async (t) => {
    const grade = await checkLab(releasedStarter(t, commit, language, 'solution'));
    assert.deepEqual([grade.failure, grade.passed], [null, true]);
  });

  test(`the empty starter of ${commit} in ${language} speaks the protocol, and elects nobody`, {
    skip,
  }, async (t) => {
    const { failure } = await checkLab(releasedStarter(t, commit, language, 'raft'));
    assert.equal(failure?.guarantee, 'progress');
  });
}
