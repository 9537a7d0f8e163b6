/**
 * Tests LessonController, which runs one lesson after another for a web page. The lesson runner itself is
 * tested in run-lesson.test.ts.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import {
  type ControllerState,
  LessonController,
  parseLesson,
} from '../../../src/screens/lesson/index.ts';
import { FakeCluster, mockTime } from './fake-cluster.ts';

const step = `## Read a value

Set it.

- question: Who has it?
- do: n1> set a 1
- until: the key \`a\` is \`1\` on n1
- answer: All of them.
- hint: Ask n1.
`;
const lessons = ['first', 'second'].map((name) =>
  parseLesson(`# The ${name} one\n\nIt.\n\n${step}`, name, name),
);

function open(t: TestContext, course = lessons) {
  const cluster = new FakeCluster();
  const passTime = mockTime(t, cluster);
  const controller = new LessonController({ lessons: course, cluster, pace: null });
  const shows = async (predicate: (state: ControllerState) => boolean) => {
    while (!predicate(controller.state())) await passTime();
  };
  const goKeyDoes = (text: string) =>
    shows(({ card }) => card?.actions[0]?.text === text && !card.actions[0].isHeld);
  return { cluster, controller, shows, goKeyDoes };
}

test("a student can complete a lesson's last step, finish the lesson and move on to the next lesson", async (t) => {
  const { cluster, controller, goKeyDoes } = open(t);
  controller.take({ type: 'begin', name: 'first' });
  await goKeyDoes('do it for me');
  assert.deepEqual(
    controller.state().notes.map(({ label, text }) => `${label}: ${text}`),
    ['Ask: Who has it?', 'Say: All of them.', 'If it goes wrong: Ask n1.'],
  );
  cluster.values.a = '1';
  await goKeyDoes('finish');
  controller.take({ type: 'ask', request: 'go' });
  await goKeyDoes('next lesson: The second one');
  assert.deepEqual(controller.state().notes, []);
  controller.take({ type: 'ask', request: 'go' });
  assert.equal(controller.state().current, 'second');
  await goKeyDoes('do it for me');
  assert.equal(cluster.renewed.length, 2);
  controller.take({ type: 'leave' });
  assert.equal(controller.state().card, null);
  assert.equal((await controller.close())?.type, 'stopped');
});

test('opening a second lesson cancels one that is still loading, and sets up only one cluster', async (t) => {
  const { cluster, controller, goKeyDoes } = open(t);
  controller.take({ type: 'begin', name: 'first' });
  controller.take({ type: 'begin', name: 'second' });
  await goKeyDoes('do it for me');
  assert.equal(controller.state().card?.title, 'The second one');
  assert.equal(cluster.renewed.length, 1);
  assert.throws(() => controller.take({ type: 'begin', name: 'third' }), {
    code: 'LETO_BAD_OPTION',
  });
  await controller.close();
});

test('if the cluster fails to start, the lesson ends and shows the error', async (t) => {
  const { cluster, controller, goKeyDoes } = open(t);
  cluster.renew = () => Promise.reject(new Error('no memory'));
  controller.take({ type: 'begin', name: 'first' });
  await goKeyDoes('next lesson: The second one');
  assert.match(controller.state().card?.news[0]?.text ?? '', /^Not finished: .*no memory/);
});

test('the next lesson is the next in the list, which is grouped by track', async (t) => {
  const mixed = Object.entries({ none: '', deep: 'advanced', one: 'core', two: 'core' }).map(
    ([name, track]) =>
      parseLesson(`# ${name}\n\nIt.\n\n${track && `- track: ${track}\n\n`}${step}`, name, name),
  );
  const { cluster, controller, goKeyDoes } = open(t, mixed);
  cluster.renew = () => Promise.reject(new Error('each lesson ends at once'));
  controller.take({ type: 'begin', name: 'one' });
  for (const next of ['two', 'deep', 'none']) {
    await goKeyDoes(`next lesson: ${next}`);
    controller.take({ type: 'ask', request: 'go' });
  }
  await goKeyDoes('end');
  assert.equal(controller.state().current, 'none');
});
