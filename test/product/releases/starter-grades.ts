/** Declares the tests of one lab starter that a release has written. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { upgradeStarter } from '../../../src/programs/cli/cluster/lab/upgrade-starter.ts';
import { checkLab, replayLab } from '../../../src/programs/library/lab.ts';
import { missing, pythonName } from '../../helpers/tools.ts';
import { releasedStarter } from './released-starters.ts';

const skips = { js: false, python: missing(pythonName()), go: missing('go') };

export function testStarter(
  commit: string,
  language: keyof typeof skips,
  stageCount: number,
): void {
  const skip = skips[language];

  test(`the ${language} lab solution from release ${commit} still passes every grading stage`, {
    skip,
  }, async (t) => {
    const grade = await checkLab(releasedStarter(t, commit, language, 'solution'));
    assert.deepEqual([grade.failure, grade.passed, grade.stages.length], [null, true, stageCount]);
  });

  test(`the ${language} lab solution from release ${commit} still works after its starter files are upgraded`, {
    skip,
  }, async (t) => {
    const program = releasedStarter(t, commit, language, 'solution');
    await upgradeStarter(program.cwd, language);
    if (language === 'go') execFileSync('go', ['build'], { cwd: program.cwd });
    const trace = { nodes: 3, seed: 1, steps: [{ type: 'calm', goal: 'read' } as const] };
    assert.equal((await replayLab({ ...program, trace })).failure, null);
  });

  test(`the lab's unedited ${language} starter code from release ${commit} runs, and fails the grader's liveness check`, {
    skip,
  }, async (t) => {
    const { failure } = await checkLab(releasedStarter(t, commit, language, 'raft'));
    assert.equal(failure?.guarantee, 'progress');
  });
}
