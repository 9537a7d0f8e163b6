/**
 * Tests presenting a lesson with only a Next button, as on a presentation remote: accidental presses, steps blocked by
 * a fault, and the workshop, which is a fixed series of lessons.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { workshop } from '../../../src/screens/lesson/index.ts';
import { fromLessonLink, toLessonLink } from '../../../src/screens/web/page/sources/lesson-link.ts';
import { frame, openController, question, write } from './simulated-controller.ts';

/** A lesson of this version continues on the cluster that the student has changed. */
const open = openController.bind(null, 2);

test('holding down the Next key counts as one press, so it skips no lesson step, question or answer', async (t) => {
  const { controller, press, offers } = open(t, frame, question);
  assert.equal(controller.state().card?.phase, 'starting');
  assert.equal((await offers('finish the step')).phase, 'playing');
  for (const text of ['next', 'see what happens', 'finish']) {
    press();
    const card = await offers(text);
    for (const afterMs of [500, ...Array(40).fill(30)]) {
      press(afterMs);
      await turn();
    }
    assert.deepEqual(controller.state().card, card);
  }
});

test('pressing Next immediately after choosing an answer is not ignored as an accidental double press', async (t) => {
  const { controller, press, offers } = open(t, write);
  const { actions } = await offers('see what happens');
  assert.ok(actions.every(({ request }) => request !== 'hint'));
  controller.take({ type: 'predict', choice: 0 });
  press(0);
  await offers('finish');
  press();
  await offers('next lesson: election');
  assert.match(controller.state().report ?? '', /I chose: No \(wrong\)\. It is\./);
});

for (const [fault, words, repair] of [
  ['kill n2', 'killed n2', 'restart n2'],
  ['pause n1', 'paused n1', 'resume n1'],
  ['isolate n2', 'cut off n2', 'heal'],
  ['cut n1 n2', 'cut the link between n1 and n2', 'heal'],
  ['disk n2 full', 'broke the disk of n2', 'disk n2 ok'],
] as const) {
  test(`a lesson step that the user blocks with "${fault}" can continue after "${repair}"`, async (t) => {
    const { press, offers, act } = open(t, write);
    await offers('see what happens');
    act(fault);
    assert.equal(
      (await offers('repeat the step')).news[0]?.text,
      `You ${words}, which this step needs.`,
    );
    act(repair);
    assert.deepEqual((await offers('see what happens')).news, []);
    press();
    await offers('finish');
  });
}

test('a lesson says "You killed n3" when a step cannot finish without that node', async (t) => {
  const until = 'until: `SET a 1` is in the log of 3 nodes';
  const { press, offers, act } = open(t, ['do: n1> set a 1', until, ...question]);
  await offers('see what happens');
  act('kill n3');
  await offers('see what happens');
  press();
  const { news } = await offers('repeat the step');
  assert.equal(news[0]?.text, 'You killed n3, and this step did not finish.');
});

test('a lesson offers "repeat the step" if the user kills and restarts the leader that the step needs', async (t) => {
  const { press, offers, act } = open(t, question, frame);
  await offers('see what happens');
  press();
  await offers('next: S');
  act('kill n1');
  act('restart n1');
  press();
  assert.match((await offers('repeat the step')).news[0]?.text ?? '', /n1 to be the only leader/);
  press();
  assert.equal((await offers('next')).number, 2);
});

for (const [verb, step] of [
  ['kill n3', write],
  ['kill n1', ['do: kill leader', 'until: there is a new leader', ...question]],
  ['pause n1', ['do: kill n1', 'until: there is a new leader', ...question]],
] as const) {
  test(`the lesson step "${step[0]}" completes even if the user runs "${verb}" just before that step`, async (t) => {
    const { controller, press, offers, act } = open(t, step);
    await offers('see what happens');
    act(verb);
    while (controller.state().card?.phase !== 'answered') {
      press();
      await turn();
      assert.notEqual(controller.state().card?.actions[0]?.text, 'repeat the step');
    }
  });
}

test('the workshop, a fixed series of lessons, runs them in order and ends with its closing text', async (t) => {
  const { lessons, press, offers } = open(t, []);
  for (const name of workshop.lessons.slice(1)) {
    await offers('next');
    press();
    await offers(`next lesson: ${name}`);
    press();
  }
  await offers('next');
  press();
  assert.equal((await offers('end')).text, workshop.closing);
  const bookmark = { name: 'basics', step: 1, predictions: {}, isWorkshop: true } as const;
  for (const link of ['#lesson=workshop', toLessonLink(bookmark)])
    assert.deepEqual(fromLessonLink(link, lessons)?.bookmark, bookmark);
});

test('a lesson shows a warning when the user isolates a node that the current step needs', async (t) => {
  const { controller, press, offers, act } = open(t, frame);
  await offers('finish the step');
  act('isolate n1');
  await turn();
  await turn();
  assert.equal(controller.state().card?.news[0]?.text, 'You cut off n1, which this step needs.');
  press();
  await offers('next');
});

test('a lesson continues to its next step after the user kills a node that has no part in it', async (t) => {
  const { press, offers, act } = open(t, [], write);
  await offers('next');
  act('kill n3');
  press();
  assert.ok((await offers('see what happens')).isOpen);
});
