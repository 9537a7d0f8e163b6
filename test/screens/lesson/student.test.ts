/** Tests what a lesson makes of the student's own commands and faults. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { StrayFaults } from '../../../src/screens/lesson/stray-faults.ts';
import { StudentProgress } from '../../../src/screens/lesson/student-progress.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { nodeWith, viewOf } from '../picture/made-up.ts';
import { sceneOf } from './scenes.ts';

function stepWith(...items: readonly string[]) {
  const [step] = parseLesson(
    `# T\n\nT.\n\n- version: 2\n\n## S\n\nS.\n\n- ${items.join('\n- ')}`,
    't',
    't',
  ).steps;
  assert.ok(step);
  return { step, actions: step.actions(sceneOf()) ?? [] };
}

test('a student has done enough after as many commands as the step has, up to the first that waits for a reply', () => {
  const { actions } = stepWith(
    'do: kill n3',
    'do: n1> set a 1',
    'do: heal',
    'until: there is a leader',
  );
  const logOf = (log: string) => viewOf([nodeWith(1, log)]);
  const [view, typed] = [
    logOf('|1'),
    (verb: string) => [{ command: `leto-cluster ${verb}`, reply: null }],
  ];
  const student = new StudentProgress(view);
  assert.equal(student.follow([], view, true), false);
  assert.equal(student.follow([{ command: 'get a', reply: '"1"' }], view, true), true);
  assert.deepEqual(
    [student.replies, student.hasActed, student.isEnoughFor([]), student.isOnPath(actions, view)],
    [['"1"'], false, false, false],
  );
  for (const verb of ['speed 1', 'kill n3', 'kill n3']) student.follow(typed(verb), view, true);
  assert.equal(
    student.follow([], logOf('|11'), false),
    false,
    'a log grows by itself while time runs',
  );
  assert.deepEqual(
    [student.hasActed, student.isEnoughFor(actions), student.isOnPath(actions, view)],
    [true, false, true],
  );
  assert.equal(student.follow([], logOf('|111'), true), true);
  assert.ok(student.isEnoughFor(actions));
  assert.deepEqual(student.takeRest([...actions, ...actions], view), [
    ...actions.slice(1),
    ...actions,
  ]);
  student.discount();
  assert.equal(student.isEnoughFor(actions), false);
});

test('a student is blamed for a dead node only if the step needs it, and neither kills nor restarts it', () => {
  const committed = 'until: `SET a 1` is committed';
  for (const [id, isBlamed, ...items] of [
    ['n3', false, committed],
    ['n1', true, committed],
    ['n1', false, 'until: there is a new leader'],
    ['n3', true, 'do: kill leader', 'until: there is a new leader'],
    ['n3', true, 'do: isolate n2', committed],
    ['n3', false, 'do: kill n2', 'until: n2 is dead'],
    ['n3', true, 'do: timeout n3', 'until: the term has risen'],
    ['n3', true, 'until: `SET a 1` is applied on all nodes'],
    ['n3', false, 'do: restart n3', 'until: `SET a 1` is applied on n3'],
    ['n3', false, 'do: kill n3', 'until: n3 is in term 9'],
    ['n3', false, 'until: n3 is in term 2'],
  ] as const) {
    const { step, actions } = stepWith(...items);
    const strays = new StrayFaults();
    const check = () =>
      strays.check(sceneOf(clusterView(nodeView(id, { state: 'dead' }))), step, actions, actions);
    assert.equal(check(), null);
    strays.isTouched = true;
    assert.equal(
      check(),
      isBlamed ? `You killed ${id}, which this step needs.` : null,
      `${id}: ${items}`,
    );
  }
});
