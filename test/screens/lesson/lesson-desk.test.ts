/**
 * Tests LessonDesk, which runs one lesson after another for a web page. The lesson runner itself is
 * tested in run-lesson.test.ts.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { type DeskState, LessonDesk, parseLesson } from '../../../src/screens/lesson/index.ts';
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

function open(t: TestContext) {
  const cluster = new FakeCluster();
  const passTime = mockTime(t, cluster);
  const desk = new LessonDesk({ lessons, cluster, pace: null });
  const shows = async (predicate: (state: DeskState) => boolean) => {
    while (!predicate(desk.state())) await passTime();
  };
  const goKeyDoes = (text: string) =>
    shows(({ card }) => card?.actions[0]?.text === text && !card.actions[0].isHeld);
  return { cluster, desk, shows, goKeyDoes };
}

test("a student can complete a lesson's last step, finish the lesson and move on to the next lesson", async (t) => {
  const { cluster, desk, goKeyDoes } = open(t);
  desk.take({ type: 'begin', name: 'first' });
  await goKeyDoes('do it for me');
  assert.deepEqual(
    desk.state().notes.map(({ label, text }) => `${label}: ${text}`),
    ['Ask: Who has it?', 'Say: All of them.', 'If it goes wrong: Ask n1.'],
  );
  cluster.values.a = '1';
  await goKeyDoes('finish');
  desk.take({ type: 'ask', request: 'go' });
  await goKeyDoes('next lesson: The second one');
  assert.deepEqual(desk.state().notes, []);
  desk.take({ type: 'ask', request: 'go' });
  assert.equal(desk.state().current, 'second');
  await goKeyDoes('do it for me');
  assert.equal(cluster.renewed.length, 2);
  desk.take({ type: 'leave' });
  assert.equal(desk.state().card, null);
  assert.equal((await desk.close())?.type, 'stopped');
});

test('opening a second lesson cancels one that is still loading, and sets up only one cluster', async (t) => {
  const { cluster, desk, goKeyDoes } = open(t);
  desk.take({ type: 'begin', name: 'first' });
  desk.take({ type: 'begin', name: 'second' });
  await goKeyDoes('do it for me');
  assert.equal(desk.state().card?.title, 'The second one');
  assert.equal(cluster.renewed.length, 1);
  assert.throws(() => desk.take({ type: 'begin', name: 'third' }), { code: 'LETO_BAD_OPTION' });
  await desk.close();
});

test('if the cluster fails to start, the lesson ends and shows the error', async (t) => {
  const { cluster, desk, goKeyDoes } = open(t);
  cluster.renew = () => Promise.reject(new Error('no memory'));
  desk.take({ type: 'begin', name: 'first' });
  await goKeyDoes('next lesson: The second one');
  assert.match(desk.state().card?.news[0]?.text ?? '', /^Not finished: .*no memory/);
});
