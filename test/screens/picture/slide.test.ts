/** Tests the slides that small lessons produce on a simulated cluster. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { type Slide, slideOf } from '../../../src/screens/picture/index.ts';
import { runLessonAsClass } from '../../engines/world/simulated-class.ts';

const head = '# T\n\nT.\n\n- version: 3\n- cluster: --no-pre-vote --no-check-quorum\n';

/**
 * Runs a lesson whose steps are given as lists of `key: value` lines. Returns the slides shown between animations: one
 * for a step that plays automatically, and two (before and after it runs) for any other step.
 */
async function run(signal: AbortSignal, ...steps: string[][]) {
  const texts = steps.map((items) => `\n## S\n\nS.\n\n- ${items.join('\n- ')}\n`);
  const { outcome, directed, world } = await runLessonAsClass(
    parseLesson(head + texts.join(''), 't', 't'),
    signal,
  );
  assert.equal(outcome.type, 'done');
  const slides = directed.map(({ view, direction }) => slideOf(view, direction));
  return {
    slides,
    world,
    direction: directed.at(-1)?.direction ?? assert.fail(),
    slide: (at: number) => slides.at(at) ?? assert.fail(`no slide ${at}`),
  };
}

const pointedCells = ({ rows }: Slide) =>
  rows.flatMap(({ node, cells }) =>
    cells
      .filter(({ emphasis }) => emphasis === 'pointed')
      .map(({ index }) => `${node.id} ${index}`),
  );
const deleted = ({ rows }: Slide) =>
  rows.map((row) => row.deleted.map(({ index, term }) => `${index}/${term}`).join(' '));
const verdicts = ({ comparisons }: Slide) =>
  comparisons.map(({ verdict }) => verdict && `${verdict.text}: ${verdict.reason}`);

const quiet = 'until: no message is on its way';
const loneWrite = ['do: isolate n1', 'do: n1> set a 1', 'late reply: UNCERTAIN'];
/**
 * Lesson steps that make the logs diverge. n1 ends up isolated with two entries of term 1, while the other nodes have
 * one entry of term 1 and one of term 2.
 */
const diverge = [
  ['play: hidden', ...loneWrite, 'until: the log of n1 has the terms `1 1`'],
  ['play: hidden', 'do: timeout n2', 'until: the commit index of n3 is 2', quiet],
];

test('a lesson step can reveal or hide details such as roles and terms, and later slides keep that setting', async ({
  signal,
}) => {
  const { slides } = await run(
    signal,
    ['then reveal: roles'],
    ['look: logs', 'reveal: Terms'],
    ['hide: roles'],
  );
  const shown = slides.map(({ shows }) =>
    (['roles', 'terms', 'logs'] as const).filter(shows).join(' '),
  );
  assert.deepEqual(shown, [
    '',
    'roles',
    'roles terms logs',
    'roles terms logs',
    'terms logs',
    'terms logs',
  ]);
});

test("a lesson's slide highlights the log entries chosen by the author, and killing a node clears the highlights", async ({
  signal,
}) => {
  const { slide, world, direction } = await run(signal, [
    'point: entry 1 of followers: copies: two',
    'point: entry 9: nowhere',
    'point: heartbeat: none',
  ]);
  assert.deepEqual(pointedCells(slide(0)), ['n2 1', 'n3 1']);
  assert.deepEqual(
    slide(0).rows.map(({ emphasis }) => emphasis),
    ['dimmed', 'plain', 'plain'],
  );
  assert.deepEqual(
    slide(0).labels.map(({ text }) => text),
    ['copies: two'],
  );
  world.act({ type: 'kill', target: 'n2' });
  const later = slideOf(world.view, direction);
  assert.deepEqual([later.labels, pointedCells(later)], [[], []]);
});

test("a lesson's slides show which entries the AppendEntries consistency check compares, and whether they match", async ({
  signal,
}) => {
  const check = ['point: check of n1', 'reveal: nextIndex'];
  const { slides, slide } = await run(
    signal,
    ...diverge,
    [
      ...check,
      'do: kill n2',
      'do: heal',
      'do: timeout n3',
      'until: n3 is the leader',
      'until: an AppendEntries is on its way to n1',
    ],
    [...check, 'until: a rejection is on its way from n1'],
    [...check, 'until: an AppendEntries is on its way to n1'],
    [...check, 'until: an acknowledgement is on its way from n1'],
    [quiet],
  );
  assert.deepEqual(slide(0).comparisons[0]?.sent, { name: 'prevLog', index: 2, term: 2 });
  assert.deepEqual(slides.map(pointedCells).map(String), [
    'n1 2,n3 2',
    'n1 2,n3 2',
    'n1 1,n3 1',
    'n1 1,n3 1',
    '',
  ]);
  assert.deepEqual(slides.flatMap(verdicts), [
    null,
    '✗ rejects: its entry 2 has term 1',
    null,
    '✓ accepts: its entry 1 has term 1',
  ]);
  assert.deepEqual(slide(2).rows[0]?.progress, [{ name: 'nextIndex', before: 3, now: 2 }]);
  assert.deepEqual(
    slides.map((one) => deleted(one)[0]),
    ['', '', '', '2/1', ''],
  );
});

test("a lesson's slides of an election show why each node grants or refuses its vote", async ({
  signal,
}) => {
  const vote = 'point: vote for n3';
  const { slides, slide } = await run(
    signal,
    ...diverge,
    [
      'play: hidden',
      'do: isolate n2',
      'do: n2> set b 1',
      'late reply: UNCERTAIN',
      'until: the log of n2 has the terms `1 2 2`',
    ],
    [vote, 'do: heal', 'do: timeout n3', 'until: a RequestVote is on its way to n2'],
    [vote, 'until: a vote is on its way from n1', 'until: a refusal is on its way from n2'],
    [vote, 'until: all logs are equal'],
  );
  assert.deepEqual(pointedCells(slide(1)), ['n1 2', 'n2 3', 'n3 2']);
  assert.deepEqual(verdicts(slide(0)), [null, null]);
  assert.deepEqual(verdicts(slide(1)), [
    '✓ votes yes: own last term 1 < 2',
    '✗ votes no: own log is longer',
  ]);
  const dots = slides.map(({ rows }) => rows[2]?.votes.map(({ isYes }) => isYes));
  assert.deepEqual(dots.slice(1), [
    [null, null, true],
    [true, false, true],
  ]);
  assert.deepEqual(deleted(slide(2)), ['2/1', '3/2', '']);
  assert.deepEqual(pointedCells(slide(2)), ['n3 2'], 'new entries were not compared');
});

test('a slide shows a log entry as deleted even if it was both appended and truncated within one lesson step', async ({
  signal,
}) => {
  const { slide } = await run(signal, [
    ...loneWrite,
    'do: timeout n2',
    'do: heal n1 n2',
    'until: truncated happened on n1',
    quiet,
  ]);
  assert.deepEqual(deleted(slide(0)), ['2/1', '', '']);
});

test('a lesson can start without a leader, with all nodes as followers in term 0', async ({
  signal,
}) => {
  const { slide } = await run(signal, ['look: nodes'], ['cluster: --no-first-leader']);
  const nodes = slide(-1).rows.map(({ node: { report } }) => `${report?.role} ${report?.term}`);
  assert.deepEqual(nodes, Array(3).fill('follower 0'));
});

test("a slide shows a node's log entry as committed only if that node has committed it", async ({
  signal,
}) => {
  const { slide } = await run(signal, ...diverge, ['look: logs']);
  const committed = slide(-1).rows.map(({ cells }) => cells.map(({ isCommitted }) => isCommitted));
  assert.deepEqual(
    [committed[0], committed[2]],
    [
      [true, false],
      [true, true],
    ],
  );
});

test('the step that removes a leader keeps its row, with the entry that removes it, and the next step does not', async ({
  signal,
}) => {
  const { slide } = await run(
    signal,
    [
      'look: logs',
      'do: remove n1',
      'until: there is a new leader',
      'until: no message is on its way',
    ],
    ['look: logs'],
  );
  const rowsOf = ({ rows }: Slide) =>
    rows.map(({ node, isRemoved, cells }) => [node.id, isRemoved, cells[1]?.term]);
  const others = [
    ['n2', false, 1],
    ['n3', false, 1],
  ];
  assert.deepEqual(rowsOf(slide(0)), [['n1', true, 1], ...others]);
  assert.deepEqual(
    slide(0).rows.map((row) => row.showsCommitment),
    [false, true, true],
  );
  assert.deepEqual(rowsOf(slide(-1)), others);
});
