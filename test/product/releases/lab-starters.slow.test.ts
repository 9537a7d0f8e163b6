/** Students keep their copies of a starter, so one starter for each version of the lab's protocol is graded here. */

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { upgradeStarter } from '../../../src/programs/cli/cluster/lab/upgrade-starter.ts';
import { checkLab, replayLab } from '../../../src/programs/library/lab.ts';
import { releasedStarter, starters } from './released-starters.ts';

for (const { protocol, commit, language, lastStage, skip } of starters) {
  test(`the ${language} lab solution of protocol ${protocol} passes its last stage`, {
    skip,
  }, async (t) => {
    const grade = await checkLab({
      ...releasedStarter(t, commit, language, 'solution'),
      stages: [lastStage],
    });
    assert.deepEqual([grade.failure, grade.passed], [null, true]);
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
