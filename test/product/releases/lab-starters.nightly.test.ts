import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labStages } from '../../../src/lab/harness/index.ts';
import { checkLab } from '../../../src/programs/library/lab.ts';
import { releasedStarter, starters } from './released-starters.ts';

for (const { protocol, commit, language, lastStage, skip } of starters)
  test(`the ${language} lab solution of protocol ${protocol} passes every grading stage`, {
    skip,
  }, async (t) => {
    const grade = await checkLab(releasedStarter(t, commit, language, 'solution'));
    const stageCount = labStages.indexOf(lastStage) + 1;
    assert.deepEqual([grade.failure, grade.passed, grade.stages.length], [null, true, stageCount]);
  });
