/**
 * Tests that the pictures (slides) drawn for the steps of the built-in lessons show what each lesson is about, with
 * real values from the cluster.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findLesson } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { type Slide, slideOf } from '../../../src/screens/picture/index.ts';
import { runLessonAsClass } from './simulated-class.ts';

/** Runs a lesson, and returns a function that finds the picture drawn for a step by the step's title. */
async function slidesOf(name: string, signal: AbortSignal) {
  const lesson = findLesson(name);
  const { directed } = await runLessonAsClass(lesson, signal);
  const starts = [...new Set(directed.map(({ direction }) => direction.start))];
  return (title: string, when: 'asked' | 'done' = 'done'): Slide => {
    const start = starts[lesson.steps.findIndex((step) => step.title === title)];
    const own = directed.filter(({ direction }) => direction.start === start);
    const { view, direction } = own.at(when === 'asked' ? 0 : -1) ?? assert.fail(title);
    return slideOf(view, direction);
  };
}

const groupsOf = ({ majorities }: Slide) =>
  majorities.map(({ nodes }) => nodes.toSorted().join(' '));
const sharedIn = ({ rows }: Slide) =>
  rows.flatMap(({ node, isShared }) => (isShared ? node.id : []));

test('the basics lesson shows freshly reset election timers when it explains followers and heartbeats', async ({
  signal,
}) => {
  const slide = await slidesOf('basics', signal);
  for (const title of ['Followers', 'Heartbeats']) {
    const timers = slide(title).rows.flatMap(({ node }) => node.report?.electionTimer ?? []);
    assert.ok(timers.length >= 2, title);
    assert.ok(
      timers.every(({ leftMs, timeoutMs }) => leftMs > 100 && leftMs > 0.9 * timeoutMs),
      title,
    );
  }
});

test('the election lesson shows that two majorities share a node', async ({ signal }) => {
  const slide = await slidesOf('election', signal);
  const [real, supposed] = [slide('Two majorities'), slide('One vote per term')];
  assert.deepEqual(
    real.majorities.map(({ term }) => term),
    [2, 3],
  );
  assert.deepEqual([sharedIn(real).length, real.supposition], [1, '']);
  assert.deepEqual(
    supposed.majorities.map(({ term }) => term),
    [3, null],
  );
  assert.deepEqual([sharedIn(supposed).length, supposed.supposition === ''], [1, false]);
});

test('the leader-completeness lesson shows which node is dead before the election, and which node two majorities share', async ({
  signal,
}) => {
  const slide = await slidesOf('leader-completeness', signal);
  assert.equal(slide('The lagging node campaigns', 'asked').rows[0]?.node.state, 'dead');
  assert.deepEqual(groupsOf(slide('Two majorities')), ['n1 n2', 'n2 n3']);
  assert.deepEqual(sharedIn(slide('Two majorities')), ['n2']);
});

test('the lease lesson shows one lease holder while clocks agree, and two after one clock runs fast', async ({
  signal,
}) => {
  const slide = await slidesOf('lease', signal);
  const stateAt = (title: string) => {
    const { rows, nowMs } = slide(title).leases ?? assert.fail(title);
    const holders = rows.filter(({ spans }) =>
      spans.some((one) => one.kind === 'lease' && !one.isOver),
    );
    const fast = rows.filter(({ clockMs }) => clockMs > nowMs + 1);
    return [holders, fast].map((some) => some.map(({ node }) => node));
  };
  assert.deepEqual(stateAt('Read with a lease'), [['n1'], []]);
  assert.deepEqual(
    stateAt('Let time run').map(({ length }) => length),
    [1, 0],
  );
  assert.deepEqual(stateAt('One clock runs fast'), [['n1', 'n2'], ['n2']]);
});

test("the lease lesson does not show a new leader's lease before that leader is elected", async ({
  signal,
}) => {
  const { directed } = await runLessonAsClass(findLesson('lease'), signal);
  const at = directed.findIndex(({ direction }) =>
    direction.past?.leases.spans.some(({ term }) => term === 2),
  );
  const [before, after] = [directed[at - 1], directed[at]];
  assert.ok(before && after);
  const terms = slideOf(before.view, after.direction).leases?.rows.map(({ spans }) =>
    spans.map(({ term }) => term),
  );
  assert.deepEqual(terms, [[1], [1], [1]]);
});

test('the fsync lesson shows that a restarted node recovers only the log entries that reached its disk', async ({
  signal,
}) => {
  const slide = await slidesOf('fsync', signal);
  const endsAt = (title: string) =>
    slide(title).rows.map(
      ({ node, stored }) => `${node.report?.lastLogIndex} ${stored?.lastLogIndex}`,
    );
  assert.deepEqual(endsAt('Write with honest disks'), ['2 2', '2 2', '1 1']);
  assert.deepEqual(endsAt('The disks lie'), ['4 3', '4 3', '4 3']);
  assert.deepEqual(endsAt('Restart the nodes again'), ['3 3', '3 3', '3 3']);
});

test("the snapshot lesson shows that a snapshot's keys, index and term do not change as the log grows", async ({
  signal,
}) => {
  const slide = await slidesOf('snapshot', signal);
  const snapshot = { index: 6, term: 1, keys: ['hits = 3'] };
  const snapshotsAt = (title: string) => slide(title).rows.map((row) => row.snapshot);
  assert.deepEqual(snapshotsAt('Take a snapshot'), [null, snapshot, null]);
  assert.deepEqual(snapshotsAt('The log continues'), [snapshot, snapshot, snapshot]);
});

test('the membership lesson shows for each running node how many votes it needs for a majority', async ({
  signal,
}) => {
  const slide = await slidesOf('membership', signal);
  const countsAt = (title: string) =>
    slide(title).rows.flatMap((row) => row.configuration?.majority ?? []);
  assert.deepEqual(countsAt('Write with a learner'), Array(2).fill('needs 2 of 3'));
  assert.deepEqual(countsAt('Add a fifth voter'), Array(5).fill('needs 3 of 5'));
});

test("the exactly-once lesson shows the retry's serial number and the cached reply", async ({
  signal,
}) => {
  const [, n2] = (await slidesOf('exactly-once', signal))('Send it again, with its number').rows;
  assert.deepEqual(n2?.node.store?.sessions, [{ id: 'shop', serial: 1, reply: '1' }]);
  assert.equal(n2?.node.requests?.notes.at(-1)?.serial, 1);
});
