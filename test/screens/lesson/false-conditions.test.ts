/**
 * Makes each condition of each built-in lesson false in turn, on a fake cluster, and expects the
 * lesson to fail. test/product/e2e/lesson.slow.test.ts checks that the conditions hold on a real
 * cluster.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readLessons } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { runLesson } from '../../../src/screens/lesson/index.ts';
import type { Condition, Lesson, Step } from '../../../src/screens/lesson/lesson.ts';
import { FakeCluster, FakeLessonUi } from './fake-cluster.ts';

const holds: Condition = () => ({ holds: true, text: 'so it is' });
const fails: Condition = () => ({ holds: false, text: 'it is not so' });

/**
 * Returns a lesson with only this step, in which every condition is true except the one at
 * `falseAt`.
 */
function lessonOf(lesson: Lesson, step: Step, falseAt: number | null): Lesson {
  const until = step.until.map((_condition, at) => (at === falseAt ? fails : holds));
  const rest = { when: [], show: [], actions: () => [], repeated: () => [], remember: {} };
  const alone = { ...step, ...rest, until, play: null, preparation: [], opening: null };
  return { ...lesson, controlsTime: false, steps: [alone] };
}

async function outcomeOf(lesson: Lesson, stepTimeoutMs: number): Promise<string> {
  const { signal } = new AbortController();
  const options = { isAuto: true, stepTimeoutMs, signal };
  const { type } = await runLesson(lesson, new FakeCluster(), new FakeLessonUi(true), options);
  return type;
}

for (const lesson of readLessons()) {
  test(`each step of the lesson ${lesson.name} times out if even one of the conditions that it waits for stays false`, async () => {
    for (const step of lesson.steps) {
      assert.equal(await outcomeOf(lessonOf(lesson, step, null), 60_000), 'done', step.title);
      for (const at of step.until.keys()) {
        assert.equal(await outcomeOf(lessonOf(lesson, step, at), 1), 'timedOut', step.title);
      }
    }
  });
}
