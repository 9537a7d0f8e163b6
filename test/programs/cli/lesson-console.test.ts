/** Lessons as plain text: what is printed, what a student can type, and the cluster behind them. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { LetoError } from '../../../src/core/base/index.ts';
import type { ClusterOptions } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { ConsoleLessonUi } from '../../../src/programs/cli/cluster/lesson/console-lesson-ui.ts';
import { LessonHost } from '../../../src/programs/cli/cluster/lesson/lesson-host.ts';
import { lessonNarrator } from '../../../src/programs/cli/cluster/lesson/lesson-text.ts';
import { ProcessShutdown } from '../../../src/programs/cli/shell/process-shutdown.ts';
import type { LessonEvent } from '../../../src/screens/lesson/index.ts';
import { fakeCluster, n1, setVariable } from '../../engines/cluster/fakes.ts';
import { atEnd, endWithTest, temporaryFolder } from '../../helpers/resources.ts';
import { linesOf, programInProcess } from './in-process.ts';

const step = {
  type: 'step',
  number: 2,
  title: 'Vote',
  words: '',
  question: '',
  choices: [],
  look: null,
  isDiscussion: false,
  commands: [],
  isDoneHere: false,
  isComplete: false,
} as const;
const quiz = { ...step, question: 'Who?', choices: ['Me', 'You'] };
const task = { ...step, commands: ['ls'] };
const evidence = {
  type: 'evidence',
  number: 2,
  by: 'program',
  text: '',
  answer: '',
  correct: null,
  rebuttals: [],
  next: null,
} as const;
const guess = {
  type: 'predicted',
  number: 2,
  question: '',
  choice: 0,
  text: 'Me',
  isRight: null,
  rebuttal: '',
} as const;

const narration: readonly (readonly [LessonEvent, ...string[]])[] = [
  [
    {
      type: 'lesson',
      name: 'a',
      title: 'Why?',
      teaches: 'Because.',
      section: '3.4',
      steps: 1,
      nodes: [{ id: n1, port: 7 }],
    },
    'Why? (dissertation 3.4)',
    'nodes: n1 127.0.0.1:7',
  ],
  [
    { ...step, words: 'A **bold** `word`' },
    'Step 2: Vote',
    'A bold `word`',
    'Press Enter to go on.',
  ],
  [
    quiz,
    'Step 2: Vote',
    '? Who?',
    '1) Me',
    '2) You',
    'Type your prediction, 1 to 2, and press Enter. Enter alone shows what happens.',
  ],
  [
    { ...task, hasHint: true },
    'Step 2: Vote',
    '$ ls',
    'Type this in another terminal, or press Enter to run it; h gives a hint.',
  ],
  [
    { ...task, isDoneHere: true },
    'Step 2: Vote',
    '$ ls',
    'Press Enter: this command leaves no trace, so the lesson must run it itself.',
  ],
  [guess, 'You chose 1) Me'],
  [{ ...guess, isRight: false, rebuttal: 'No.' }, 'Not this time. You chose 1) Me', 'No.'],
  [{ type: 'voted', number: 2, votes: [5, 0] }, 'votes: 5 for 1), 0 for 2)'],
  [{ type: 'did', by: 'student', command: 'ls' }, 'you did: ls'],
  [{ type: 'did', by: 'program', command: 'ls' }, '> ls'],
  [{ type: 'spoiled', why: 'Oh.' }, 'Oh. Press Enter to repeat the step.'],
  [{ type: 'spoiled', why: '' }, 'The step can go on.'],
  [evidence],
  [
    { ...evidence, correct: 0, text: 'seen', answer: 'So.' },
    'The right choice is 1.',
    '= seen',
    'So.',
  ],
  [{ type: 'summary', right: 1, made: 2, endsCorePath: false }, '1 of 2 predictions right'],
  [{ type: 'end', outcome: { type: 'stopped', why: '' } }, 'not finished'],
  [
    { type: 'end', outcome: { type: 'done', promises: ['safe'] } },
    'Because.',
    'What held throughout',
    '= safe',
    'done',
  ],
];

test('a lesson is narrated with choices that count from 1, and says what it teaches only at its end', () => {
  const narrate = lessonNarrator(false);
  for (const [event, ...lines] of narration) assert.deepEqual(linesOf(narrate(event)), lines);
  assert.deepEqual(linesOf(lessonNarrator(true)(task)), ['Step 2: Vote']);
});

test('a student types Enter, a letter or the number of a choice, and gets a hint for anything else', async (t) => {
  const input = new PassThrough();
  const shown: string[] = [];
  const ui = endWithTest(
    t,
    new ConsoleLessonUi(input, (event) => shown.push('text' in event ? event.text : '')),
  );
  const type = async (line: string) => {
    input.write(`${line}\n`);
    await nextTurn();
    return ui.takeRequest() ?? shown.at(-1) ?? '';
  };
  for (const [line, request] of Object.entries({ '': 'go', ' H ': 'hint', b: 'back', o: 'repeat' }))
    assert.equal(await type(line), request);
  assert.match(await type('kill n1'), /^Commands go to another terminal/);
  assert.match(await type('1'), /nothing to choose/);
  ui.emit(quiz);
  assert.match(await type('3'), /one of the numbers/);
  assert.equal(await type('2'), 'go');
  ui.emit({ ...evidence, correct: 1 });
  assert.ok(shown.includes('You'));
  await once(input.end(), 'end');
  assert.throws(() => ui.takeRequest(), /the input has ended/);
});

test('`lesson list` gives the track and section of each lesson, and marks those that need Redis', async (t) => {
  const program = programInProcess(t);
  const lessons: { name: string; nodes: number; needsRedis: boolean }[] = await program.json(
    'lesson',
    'list',
  );
  const [, ...rows] = await program.lines('lesson', 'list');
  assert.ok(rows.includes('election core 3.4 Who leads, and why only one?'));
  assert.deepEqual(
    rows.map((row) => row.endsWith('(needs Redis)')),
    lessons.map(({ needsRedis }) => needsRedis),
  );
  assert.equal(lessons.find(({ name }) => name === 'election')?.nodes, 3);
});

test("`lesson --auto` performs the steps of a teacher's file on a real node, and writes the report", async (t) => {
  const program = programInProcess(t);
  const [file, handIn] = [join(program.home, 'own.md'), join(program.home, 'report.md')];
  const text = [
    '# Writes',
    'They last.',
    '- nodes: 1',
    '## Write',
    'Try it.',
    '- do: n1> SET a 1',
    '- reply: OK',
  ];
  writeFileSync(file, text.join('\n\n'));
  const lines = await program.lines('lesson', file, '--auto', '--report', handIn);
  assert.match(
    lines.join('\n'),
    /^Writes\nnodes: n1 \S+\nStep 1: Write\nTry it\.\n> .*SET a 1.*\nOK\n.*They last\..*done$/s,
  );
  assert.match(readFileSync(handIn, 'utf8'), /SET a 1/);
  assert.equal(existsSync(program.clustersHome), false);
});

test("a lesson's host takes free ports if the usual ones are taken, and notes only the student's actions", async (t) => {
  setVariable(t, 'LETO_CLUSTER_HOME', temporaryFolder(t));
  const started: unknown[] = [];
  t.mock.method(LocalCluster, 'start', async ({ port, nodes }: ClusterOptions) => {
    started.push([port, nodes]);
    if (port !== 0) throw new LetoError('LETO_PORT_TAKEN', 'taken');
    return fakeCluster().cluster;
  });
  const host = new LessonHost(
    { name: 'own', usesFixedPorts: true, isWatched: false },
    new ProcessShutdown([]),
  );
  atEnd(t, () => host.end());
  await host.renew({ nodes: 5 });
  assert.deepEqual(started, [
    [5379, 5],
    [0, 5],
  ]);
  await host.dispatchForLesson({ type: 'kill', target: 'n2' });
  await host.dispatch({ type: 'kill', target: 'n3' });
  assert.deepEqual(host.takeStudentActions(), [
    { command: 'leto-cluster --name own kill n3', reply: null, stage: 'begun' },
    { command: 'leto-cluster --name own kill n3', reply: null, stage: 'done' },
  ]);
  assert.deepEqual(host.takeStudentActions(), []);

  await host.dispatch({ type: 'kill', target: 'n3' });
  const old = host.cluster;
  const seen: string[] = [];
  host.watch(
    ({ type }) => seen.push(type),
    () => seen.push('renewed'),
  );
  await host.renew({});
  for (const { board } of [old, host.cluster]) board.publish({ type: 'speed', speed: 0 });
  assert.deepEqual(
    [old.isClosed, host.takeStudentActions(), seen],
    [true, [], ['renewed', 'speed']],
  );
});
