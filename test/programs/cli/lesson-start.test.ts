/** Tests the option `--step` of the `lesson` subcommand. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lessonStartOf, stepAfter } from '../../../src/programs/cli/cluster/lesson/lesson-start.ts';
import type { LessonEvent } from '../../../src/screens/lesson/index.ts';

function placeOf(name: string, step?: string) {
  const { lesson, firstStep, later } = lessonStartOf(name, step);
  return [lesson.name, firstStep, later.length];
}

function eventsUpTo(name: string, number: number): LessonEvent[] {
  return [
    { type: 'lesson', name, title: '', teaches: '', section: '', steps: 9, nodes: [] },
    { type: 'newCluster', number, isReplayed: true },
  ];
}

test('--step takes a number, and in the workshop also a lesson', () => {
  assert.deepEqual(placeOf('election', '5'), ['election', 5, 0]);
  assert.deepEqual(placeOf('workshop'), ['basics', 1, 4]);
  assert.deepEqual(placeOf('workshop', 'log-repair:3'), ['log-repair', 3, 1]);
});

test('a step that does not exist is refused with the steps that do', () => {
  for (const step of ['0', '12', 'five', '', 'basics:2'])
    assert.throws(() => placeOf('election', step), {
      code: 'LETO_BAD_OPTION',
      message: /give --step 1 to 11$/,
    });
  assert.throws(() => placeOf('workshop', 'lease:2'), /election:1 to election:11, /);
});

test('a lesson that was left names its step, unless that is the very first', () => {
  const events = [...eventsUpTo('basics', 7), ...eventsUpTo('election', 1)];
  assert.equal(stepAfter(events, true), 'election:1');
  assert.equal(stepAfter(eventsUpTo('election', 5), false), '5');
  assert.equal(stepAfter(eventsUpTo('election', 1), false), null);
  assert.equal(stepAfter(eventsUpTo('basics', 1), true), null);
});

test('a workshop that was left at the end of one lesson continues with the next', () => {
  const end: LessonEvent = { type: 'end', outcome: { type: 'done', promises: [] } };
  assert.equal(stepAfter([...eventsUpTo('election', 11), end], true), 'lost-entry:1');
  assert.equal(stepAfter([...eventsUpTo('election', 11), end], false), null);
  assert.equal(stepAfter([...eventsUpTo('leader-completeness', 8), end], true), null);
});
