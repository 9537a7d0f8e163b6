/** Students keep their copies of a starter, so one starter for each version of the lab's protocol is graded here. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { upgradeStarter } from '../../../src/programs/cli/cluster/lab/upgrade-starter.ts';
import { checkLab, replayLab } from '../../../src/programs/library/lab.ts';
import { missing, pythonName } from '../../helpers/tools.ts';
import { releasedStarter } from './released-starters.ts';

const skips = { js: false, python: missing(pythonName()), go: missing('go') };

const starters = [
  { protocol: 2, commit: 'f3c0a47', language: 'js', stageCount: 4 },
  { protocol: 3, commit: '1bd065a', language: 'python', stageCount: 6 },
  { protocol: 4, commit: '79c388d', language: 'go', stageCount: 6 },
] as const;

for (const { protocol, commit, language, stageCount } of starters) {
  const skip = skips[language];

  test(`the ${language} lab solution of protocol ${protocol} passes every grading stage`, {
    skip,
  }, async (t) => {
    const grade = await checkLab(releasedStarter(t, commit, language, 'solution'));
    assert.deepEqual([grade.failure, grade.passed, grade.stages.length], [null, true, stageCount]);
  });

  test(`the ${language} lab solution of protocol ${protocol} works after its starter files are upgraded`, {
    skip,
  }, async (t) => {
    const program = releasedStarter(t, commit, language, 'solution');
    await upgradeStarter(program.cwd, language);
    if (language === 'go') execFileSync('go', ['build'], { cwd: program.cwd });
    const trace = { nodes: 3, seed: 1, steps: [{ type: 'calm', goal: 'read' } as const] };
    assert.equal((await replayLab({ ...program, trace })).failure, null);
  });

  test(`the lab's unedited ${language} starter code of protocol ${protocol} runs, and fails the grader's liveness check`, {
    skip,
  }, async (t) => {
    const { failure } = await checkLab(releasedStarter(t, commit, language, 'raft'));
    assert.equal(failure?.guarantee, 'progress');
  });
}
