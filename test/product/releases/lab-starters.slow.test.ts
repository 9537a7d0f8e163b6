/** Nodes that were written against a release get the same grade today. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pythonName } from '../../../src/node/platform/index.js';
import { checkLab } from '../../../src/programs/library/lab.js';
import { missing } from '../../helpers/tools.js';
import { releasedStarter } from './released-starters.js';

for (const language of ['js', 'python'] as const) {
  const skip = language === 'python' && missing(pythonName());

  test(`the solution of 0.2.0 in ${language} passes every stage`, { skip }, async (t) => {
    const grade = await checkLab(releasedStarter(t, language, 'solution'));
    assert.deepEqual([grade.failure, grade.passed], [null, true]);
  });

  test(`the empty starter of 0.2.0 in ${language} speaks the protocol, and elects nobody`, {
    skip,
  }, async (t) => {
    const { failure } = await checkLab(releasedStarter(t, language, 'raft'));
    assert.equal(failure?.guarantee, 'progress');
  });
}
