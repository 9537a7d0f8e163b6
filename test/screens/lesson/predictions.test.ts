/**
 * Tests how students predict a step's answer and how a class votes on it: the web page's requests, the displayed step,
 * the lesson's events and its report.
 */

import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { type TestContext, test } from 'node:test';
import { ConsoleLessonUi } from '../../../src/programs/cli/cluster/lesson/console-lesson-ui.ts';
import { LessonGuide } from '../../../src/programs/cli/cluster/lesson/lesson-guide.ts';
import { lessonNarrator } from '../../../src/programs/cli/cluster/lesson/lesson-text.ts';
import { ClassVotes, votersMax } from '../../../src/screens/lesson/class-votes.ts';
import {
  type LessonCard,
  LessonController,
  type LessonEvent,
  proseBlocks,
  proseSpans,
  renderLessonReport,
  runLesson,
} from '../../../src/screens/lesson/index.ts';
import { Predictions, scoreText } from '../../../src/screens/lesson/predictions.ts';
import { guidePage } from '../../../src/screens/tui/panels/guide.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { clusterView } from '../../core/control/fixtures.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { FakeCluster, mockTime } from './fake-cluster.ts';
import { quiz } from './quiz.ts';

function open(t: TestContext) {
  const cluster = new FakeCluster();
  const passTime = mockTime(t, cluster);
  const controller = endWithTest(t, new LessonController({ lessons: [quiz], cluster, pace: null }));
  const shows = async (number: number, phase: LessonCard['phase']) => {
    for (;;) {
      const { card } = controller.state();
      if (card?.number === number && card.phase === phase) return card;
      await passTime();
    }
  };
  const go = async (number: number, phase: LessonCard['phase']) => {
    while (controller.state().card?.actions[0]?.isHeld) await passTime();
    controller.take({ type: 'ask', request: 'go' });
    return shows(number, phase);
  };
  return { controller, shows, go };
}

const marks = (card: LessonCard | null) =>
  card?.choices.map(({ isChosen, isRight }) => [isChosen, isRight]);

test("answering a lesson's question again after the result is shown does not change the student's score", async (t) => {
  const { controller, shows, go } = open(t);
  controller.take({ type: 'begin', name: 'quiz' });
  await shows(1, 'asking');
  for (const choice of [1, 0, 7]) controller.take({ type: 'predict', choice });
  assert.deepEqual(marks(controller.state().card), [
    [true, null],
    [false, null],
  ]);
  assert.deepEqual(controller.state().predictions, {});
  await go(1, 'answered');
  controller.take({ type: 'predict', choice: 1 });
  assert.deepEqual(marks(controller.state().card), [
    [true, false],
    [false, true],
  ]);

  controller.take({ type: 'ask', request: 'repeat' });
  await shows(1, 'asking');
  controller.take({ type: 'predict', choice: 1 });
  const { verdict, scoreNote } = await go(1, 'answered');
  assert.deepEqual([verdict, scoreNote], ['You were right.', 'Only the first attempt is scored.']);
  await go(2, 'asking');
  controller.take({ type: 'predict', choice: 0 });
  assert.equal((await go(2, 'answered')).verdict, null);
  const end = await go(2, 'ended');
  assert.equal(end.verdict, '0 of 1 prediction right');
  assert.match(end.text, /finished the core path/);
  assert.deepEqual(controller.state().predictions, { 1: 0, 2: 0 });
  const own =
    '- Step 1: How many are a majority of 3? I chose: One (wrong)\n- Step 2: Do you like it? I chose: Yes\n';
  assert.ok(
    controller.state().report?.includes(`## My predictions\n\n${own}\n0 of 1 prediction right.`),
  );
});

test("resuming a lesson restores the student's quiz answers, except those that refer to a nonexistent step or choice", async (t) => {
  const { controller, shows, go } = open(t);
  controller.take({ type: 'begin', name: 'quiz', step: 2, predictions: { 1: 1, 2: 4, 9: 0 } });
  await shows(2, 'asking');
  assert.deepEqual(controller.state().predictions, { 1: 1 });
  await go(2, 'answered');
  assert.equal((await go(2, 'ended')).verdict, '1 of 1 prediction right');
});

test('a question that is resumed from a link shows the prediction that will be scored', async (t) => {
  const { controller, shows, go } = open(t);
  controller.take({ type: 'begin', name: 'quiz', predictions: { 1: 0 } });
  assert.equal((await shows(1, 'asking')).choices[0]?.isChosen, true);
  controller.take({ type: 'predict', choice: 1 });
  assert.equal((await go(1, 'answered')).scoreNote, 'Only the first attempt is scored.');
  assert.deepEqual(controller.state().predictions, { 1: 0 });
});

test("students see neither a quiz question's answer nor the class's vote counts while voting is open", async (t) => {
  const { controller, shows, go } = open(t);
  controller.take({ type: 'begin', name: 'quiz' });
  await shows(1, 'asking');
  const before = JSON.stringify(controller.viewerState('a'));
  assert.doesNotMatch(before, /More than half|"isRight":(true|false)/);
  controller.take({ type: 'predict', choice: 1 });
  controller.vote('b', 1, 0);
  controller.vote('b', 1, 1);
  assert.equal(JSON.stringify(controller.viewerState('a')), before);
  controller.vote('a', 1, 1);
  assert.throws(() => controller.vote('a', 2, 0), /closed/);
  assert.throws(() => controller.vote('a', 1, -1), /no such choice/);
  const tally = (card: LessonCard | null) => card?.choices.map(({ votes }) => votes);
  assert.deepEqual(tally(controller.state().card), [0, 2]);
  await go(1, 'answered');
  assert.throws(() => controller.vote('a', 1, 0), /closed/);
  assert.deepEqual(tally(controller.viewerState('a').card), [0, 2]);
  await go(2, 'asking');
  await go(2, 'answered');
  await go(2, 'ended');
  assert.equal(controller.viewerState('a').card?.verdict, '1 of 1 prediction right');
  assert.equal(controller.viewerState('a').report, null);
  assert.match(controller.state().report ?? '', /Votes of the class:\*\*\n\n- One: 0\n- Two: 2\n/);
});

const step: LessonEvent = {
  type: 'step',
  number: 1,
  title: 'Kill the leader',
  words: `${'The leader sends *heartbeats*. '.repeat(12)}\n\n- one\n- two`,
  question: 'What happens?',
  choices: ['A', 'B', 'C', 'D'],
  look: 'logs',
  commands: ['leto-cluster kill leader'],
  isDiscussion: false,
  isDoneHere: false,
  isComplete: false,
};
const evidence: LessonEvent = {
  type: 'evidence',
  number: 1,
  by: 'program',
  text: 'n2 leads',
  answer: 'An election.',
  correct: 1,
  rebuttals: [],
  next: null,
};

test('once 1000 students have voted on a question, no other student can vote, but existing votes can be changed', () => {
  const votes = new ClassVotes();
  votes.follow(step);
  for (let voter = 0; voter < votersMax; voter += 1) votes.cast(String(voter), 0);
  assert.throws(() => votes.cast('one more', 0), /at most 1000 voters/);
  votes.cast('0', 3);
  assert.deepEqual(votes.tally, [votersMax - 1, 0, 0, 1]);
});

test('in the terminal, digit keys choose a quiz answer, and are ignored once the student has pressed Enter', () => {
  const guide = new LessonGuide(clusterView, null);
  const lines = () => {
    const text = guide.current();
    assert.ok(text);
    return guidePage(text, { columns: 80, rows: 24 }).lines.map(paintPlain);
  };
  guide.emit(step);
  assert.deepEqual([guide.press('5', false), guide.press('3', false)], [false, true]);
  assert.equal(lines().length, 9);
  assert.ok(lines().includes('▶ 3) C (your choice)'));
  guide.press('Enter', false);
  assert.equal(guide.takeRequest(), 'go');
  assert.equal(guide.press('2', false), false);
  guide.press('Enter', false);
  guide.setActivity('playing');
  guide.press('Enter', false);
  assert.match(lines().join('\n'), /Time runs/);
  guide.emit(evidence);
  assert.equal(guide.takeRequest(), null);
  assert.deepEqual(lines().slice(1, 4), ['✓ 2) B (right)', '✗ 3) C (your choice)', 'An election.']);
  guide.press('M', false);
  assert.equal(lines()[0], '= n2 leads');
});

test('after a wrong quiz answer, a lesson slide shows the correct answer and explains why the chosen one is wrong', () => {
  const guide = new LessonGuide(clusterView, null, true);
  guide.emit(step);
  guide.press('3', false);
  guide.emit({ ...evidence, rebuttals: ['Not A.', '', 'Not C.'] });
  assert.deepEqual(
    guide
      .current()
      ?.paragraphs.map(({ spans }) => paintPlain(spans))
      .slice(1),
    ['one', 'two', 'What happens?', '✓ B', '✗ C. Not C.', 'An election.'],
  );
  assert.deepEqual(guide.current()?.evidence, []);
});

test("in a plain-text lesson, typing a choice's number answers the quiz question and continues the lesson", async (t) => {
  const input = new PassThrough();
  const shown: string[] = [];
  const textOf = lessonNarrator(false);
  const ui = new ConsoleLessonUi(input, (event) => {
    shown.push(textOf(event));
    if (event.type === 'step') input.write(event.number === 1 ? 'constructor\n3\n2\n' : '\n');
  });
  endWithTest(t, ui);
  const options = { isAuto: false, stepTimeoutMs: 60_000, signal: t.signal };
  await runLesson(quiz, new FakeCluster(), ui, options);
  assert.match(
    shown.join('\n'),
    /2\) Two\n[\s\S]*one of the numbers[\s\S]*You were right. You chose 2\) Two/,
  );
  // The lesson's summary is shown only at the end, because it would give the answers away.
  assert.deepEqual(
    shown.filter((text) => text.includes(quiz.teaches)),
    shown.slice(-1),
  );
  assert.deepEqual(
    ui.events.flatMap((one) => (one.type === 'predicted' ? [[one.number, one.choice]] : [])),
    [[1, 1]],
  );
});

test('lesson text supports lists, emphasis and code spans, and treats other markup as plain text', () => {
  const blocks = proseBlocks('One\nline.\n\n- a\n- b\n\n2. c');
  assert.deepEqual(
    blocks.map(({ marker, text }) => [marker, text]),
    [
      [null, 'One line.'],
      ['-', 'a'],
      ['-', 'b'],
      ['2.', 'c'],
    ],
  );
  const styled = (line: string) => proseSpans(line).map(({ style, text }) => `${style}:${text}`);
  assert.deepEqual(styled('**a `b`**, _c_ `*d*`'), [
    'strong:a ',
    'code:b',
    'plain:, ',
    'emphasis:c',
    'plain: ',
    'code:*d*',
  ]);
  for (const line of ['2 * 3 * 4', 'a_b_c', '<b>[x](y)</b>', '**', '`']) {
    assert.deepEqual(styled(line), [`plain:${line}`]);
  }
  const report = renderLessonReport([
    { at: '', ...step },
    { at: '', type: 'did', command: 'x', by: 'program' },
  ]);
  assert.match(
    report,
    /\n\n- one\n- two\n\n\*What happens\?\*\n\n1\. A\n[\s\S]*D\n\nWhat was done:\n\n {4}\$ x/,
  );
});

test('a prediction is marked only once its step is past, and does not count if the student has seen the answer', () => {
  assert.deepEqual(
    [1, 2].map((firstStep) => new Predictions().restore(quiz, { 1: 0 }, firstStep).length),
    [0, 1],
  );
  const predictions = new Predictions();
  const answer = {
    type: 'evidence',
    number: 1,
    by: 'program',
    text: '',
    answer: '',
    correct: 0,
    rebuttals: [],
    next: null,
  } as const;
  for (const event of [step, answer, step]) predictions.follow(event);
  assert.ok(predictions.choose(0));
  assert.deepEqual([predictions.follow(answer), predictions.counted], [[], {}]);
  assert.equal(scoreText({ right: 1, made: 2 }), '1 of 2 predictions right');
});
