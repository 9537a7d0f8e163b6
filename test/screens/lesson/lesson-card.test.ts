/** Tests the card that a lesson shows below the cluster's panels, and the lesson's key bindings. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LessonGuide } from '../../../src/programs/cli/cluster/lesson/lesson-guide.ts';
import {
  type LessonCard,
  type LessonEvent,
  LessonPace,
  lessonCard,
} from '../../../src/screens/lesson/index.ts';
import { clusterView } from '../../core/control/fixtures.ts';

const begin: readonly LessonEvent[] = [
  {
    type: 'lesson',
    name: 'first',
    title: 'What happens?',
    teaches: 'It.',
    section: '3.5',
    steps: 2,
    nodes: [],
  },
  {
    type: 'step',
    number: 1,
    title: 'Write',
    words: 'Write a key.',
    question: 'Who has it?',
    commands: ['redis-cli -p 5379 set a 1', 'leto-cluster kill leader', 'printf x | redis-cli'],
    choices: [],
    look: null,
    hasHint: true,
    isDiscussion: false,
    isDoneHere: false,
    isComplete: false,
  },
];

function texts(...more: readonly LessonEvent[]) {
  const card = lessonCard([...begin, ...more], clusterView());
  const news = card?.news.map(({ text }) => text) ?? [];
  return card && [card.text, card.question, ...card.commands, ...news, ...card.evidence];
}

const keysOf = (card: LessonCard | null) =>
  card?.actions.map(({ key, text }) => `${key} ${text}`) ?? [];

test('a lesson step shows its instructions, its question and the commands to type in the terminal UI', () => {
  const card = lessonCard(begin, clusterView());
  assert.deepEqual([card?.title, card?.step], ['What happens?', '1/2 Write']);
  assert.deepEqual(keysOf(card).slice(0, 2), ['Enter do it for me', 'H hint']);
  assert.deepEqual(texts(), [
    'Write a key.',
    'Who has it?',
    ':n1> set a 1',
    ':kill leader',
    '$ printf x | redis-cli',
  ]);
  assert.equal(lessonCard(begin.slice(0, 1), clusterView()), null);
});

test('an unfinished lesson step shows only the latest reason why it is not complete', () => {
  const news = texts(
    { type: 'commands', commands: ['leto-cluster restart all'] },
    { type: 'hint', text: 'Restart it.' },
    { type: 'reply', command: 'x', text: '(error) ERR no' },
    { type: 'notYet', why: 'n1 is dead' },
    { type: 'notYet', why: 'n2 is dead' },
  );
  assert.deepEqual(news?.slice(2), [
    ':restart all',
    'hint: Restart it.',
    'the reply was: (error) ERR no',
    'not yet: n2 is dead',
  ]);
});

test('a completed lesson step shows its answer, the observed result and the title of the next step', () => {
  const place = { number: 1, by: 'student', next: 'Kill' } as const;
  const done: LessonEvent = {
    type: 'evidence',
    correct: null,
    rebuttals: [],
    ...place,
    text: 'n1 has it',
    answer: 'Two.',
  };
  assert.deepEqual(texts(done), ['Write a key.', 'Who has it?', 'n1 has it']);
  assert.equal(lessonCard([...begin, done], clusterView())?.answer, 'Two.');
  assert.equal(keysOf(lessonCard([...begin, done], clusterView()))[0], 'Enter next: Kill');
  assert.equal(lessonCard([...begin, done], clusterView())?.question, 'Who has it?');
  const renewed = texts(done, { type: 'newCluster', number: 2, isReplayed: true });
  assert.deepEqual(renewed, ['Setting up the cluster …', '']);
  const end = texts(done, { type: 'end', outcome: { type: 'done', promises: ['one leader'] } });
  assert.equal(end?.at(-1), 'one leader');
});

test('in a lesson, Enter, Space and N continue, H asks for a hint, B goes back and O repeats the step', () => {
  const guide = new LessonGuide(clusterView, null);
  assert.equal(guide.takeRequest(), null);
  assert.equal(guide.press('x', false), false);
  assert.equal(guide.press('S', false), false);
  for (const [key, request] of [
    ['Enter', 'go'],
    [' ', 'go'],
    ['N', 'go'],
    ['H', 'hint'],
    ['B', 'back'],
    ['O', 'repeat'],
  ]) {
    assert.equal(guide.press(key ?? '', false), true);
    assert.equal(guide.takeRequest(), request);
  }
});

test('in the terminal, the right arrow continues on a slide, and selects a node on the dashboard', () => {
  const guide = new LessonGuide(clusterView, null, true);
  assert.deepEqual([guide.press('→', true), guide.takeRequest()], [false, null]);
  assert.deepEqual([guide.press('→', false), guide.takeRequest()], [true, 'go']);
});

test('during automatic playback, a lesson advances after the configured pause, or as soon as Space is pressed', () => {
  const guide = new LessonGuide(clusterView, new LessonPace(3_600_000));
  assert.equal(guide.takeRequest(), null);
  assert.equal(guide.press(' ', false), true);
  assert.equal(guide.takeRequest(), 'go');
  assert.equal(new LessonGuide(clusterView, new LessonPace(0)).takeRequest(), 'go');
});
