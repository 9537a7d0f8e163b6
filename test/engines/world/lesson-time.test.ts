/**
 * Tests how a lesson stops and starts the simulated clock, which lesson files can do since format version 2.
 * lessons.slow.test.ts runs the built-in lessons.
 */

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { replayWorld } from '../../../src/engines/world/index.ts';
import { type LessonEvent, parseLesson } from '../../../src/screens/lesson/index.ts';
import { StepPlayback } from '../../../src/screens/lesson/playback.ts';
import { momentOf } from '../../product/releases/world-moment.ts';
import { runLessonAsClass } from './simulated-class.ts';

function lessonOf(...steps: readonly (readonly string[])[]) {
  const texts = steps.map(
    (items, at) => `## Step ${at}\n\nLook.\n\n${items.map((item) => `- ${item}\n`).join('')}`,
  );
  return parseLesson(
    `# T\n\nT.\n\n- version: 2\n- cluster: --no-pre-vote --no-check-quorum\n\n${texts.join('\n')}`,
    't.md',
    't',
  );
}

/** Makes a step that cannot finish give up after 1.5 simulated seconds instead of 12. */
function giveUpSooner(t: TestContext): void {
  const { advance } = StepPlayback.prototype;
  t.mock.method(StepPlayback.prototype, 'advance', function (this: StepPlayback) {
    this.shorten();
    return advance.call(this);
  });
}

const campaign = ['do: kill n1', 'until: a RequestVote is on its way', 'answer: So.'];
const write = ['do: n1> set a 1', 'until: `SET a 1` is committed', 'answer: So.'];

test('a lesson stops the simulated clock as soon as the cluster reaches the state that a step waits for', async ({
  signal,
}) => {
  const { world } = await runLessonAsClass(lessonOf(campaign, []), signal, {
    talkMs: () => 300_000,
  });
  const roles = world.view.nodes.slice(1).map(({ report }) => report?.role);
  assert.deepEqual(roles.sort(), ['candidate', 'follower']);
  assert.equal(world.view.speed, 0);
});

test('the simulated clock resumes only after the student has typed all the commands of a lesson step', async ({
  signal,
}) => {
  const lesson = lessonOf([
    'do: kill n1',
    'do: timeout n3',
    'until: there is a new leader',
    'answer: So.',
  ]);
  const { events, evidence } = await runLessonAsClass(lesson, signal, {
    types: true,
    talkMs: () => 60_000,
  });
  assert.match(evidence.join(), /^n3 leads term 2/);
  const types = events.flatMap(({ type }) =>
    ['did', 'notYet', 'playing'].includes(type) ? type : [],
  );
  assert.deepEqual(types, ['did', 'did', 'playing']);
  const left = events.flatMap((event) => (event.type === 'commands' ? event.commands : []));
  assert.deepEqual(left, ['leto-cluster timeout n3']);
});

test('a hidden lesson step runs without being shown to the student', async ({ signal }) => {
  const lesson = lessonOf([...write, 'play: hidden'], [], campaign.slice(0, 2), [
    'question: Why?',
    'answer: Because.',
  ]);
  const { events, world } = await runLessonAsClass(lesson, signal);
  const announced = events.flatMap((event) =>
    event.type === 'step' ? event.title : event.type === 'evidence' ? event.answer : [],
  );
  assert.deepEqual(announced, ['Step 1', 'Step 2', 'Step 3', 'Because.']);
  assert.equal(world.view.nodes[0]?.report?.lastLogIndex, 2);
});

test('a lesson fails with an explanation if a step waits for a leader while two of three nodes are dead', async (t) => {
  const { signal } = t;
  giveUpSooner(t);
  const lesson = lessonOf([
    'do: kill n1',
    'do: kill n2',
    'play: fast',
    'until: There is a leader',
    'answer: So.',
  ]);
  await assert.rejects(runLessonAsClass(lesson, signal), {
    message:
      /n1 and n2 are dead, and 1 of 3 nodes is no majority; the step waits for "There is a leader"$/,
  });
});

test('a lesson still pauses the simulation at the scripted event if the student has switched to real-time speed', async ({
  signal,
}) => {
  const deviation = ({ type }: LessonEvent) => (type === 'step' ? 'speed 1' : null);
  const { evidence } = await runLessonAsClass(lessonOf(campaign), signal, { deviation });
  assert.match(evidence.join(), /^RequestVote on its way/);
});

test('a lesson continues on a new cluster if the student kills a node that the lesson still needs', async (t) => {
  const { signal } = t;
  giveUpSooner(t);
  const hidden = ['play: hidden', 'do: n1> set b 2', 'until: `SET b 2` is applied on all nodes'];
  const deviation = ({ type }: LessonEvent) => (type === 'evidence' ? 'kill n3' : null);
  const { outcome, events } = await runLessonAsClass(lessonOf(write, hidden, []), signal, {
    deviation,
  });
  assert.equal(outcome.type, 'done');
  assert.equal(events.filter(({ type }) => type === 'newCluster').length, 1);
});

test('replaying the actions saved during a lesson reproduces the cluster state in which the lesson ended', async ({
  signal,
}) => {
  const { world } = await runLessonAsClass(lessonOf(write, campaign), signal);
  assert.equal(world.recipe.version, 8);
  assert.deepEqual(
    momentOf(replayWorld(JSON.parse(JSON.stringify(world.recipe)))),
    momentOf(world),
  );
});

test('parseLesson preserves the paragraphs and lists in the text of a step', () => {
  const text =
    '# T\n\nT.\n\n## S\n\nUp to term\n2. Then:\n- one,\n  wrapped\n* **two**\n\nEnd.\n\n- question: Why?\n- answer: So:\n  1. a\n  2. b\n';
  const [step] = parseLesson(text, 't.md', 't').steps;
  assert.equal(step?.instructions, 'Up to term 2. Then:\n\n- one, wrapped\n- **two**\n\nEnd.');
  assert.equal(step?.answer, 'So:\n\n1. a\n2. b');
});

test('a lesson step can kill a node as its setup, even if the student has already killed that node', async ({
  signal,
}) => {
  const asked =
    '## B\n\nLook.\n\n- first: kill n1\n- question: Who?\n- until: there is a new leader\n- answer: So.\n';
  const lesson = parseLesson(`# T\n\nT.\n\n- version: 4\n\n## A\n\nLook.\n\n${asked}`, 't.md', 't');
  const early = (event: LessonEvent) =>
    event.type === 'step' && event.number === 1 ? 'kill n1' : null;
  for (const habits of [{}, { deviation: early }]) {
    const { directed, events, outcome } = await runLessonAsClass(lesson, signal, habits);
    const roles = directed
      .at(-2)
      ?.view.nodes.map(({ state, report }) => state === 'dead' || report?.role);
    assert.deepEqual([roles, outcome.type], [[true, 'follower', 'follower'], 'done']);
    assert.ok(events.every(({ type }) => type !== 'newCluster'));
  }
});
