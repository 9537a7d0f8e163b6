/**
 * Tests that each built-in lesson runs as its text says on a simulated cluster, at a human pace. The end-to-end test
 * runs the lessons on real clusters.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Prng } from '../../../src/core/base/index.ts';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { readLessons } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { needsRedis, parseLesson } from '../../../src/screens/lesson/index.ts';
import { type Direction, slideOf } from '../../../src/screens/picture/index.ts';
import { fixtureText } from '../../product/releases/format-fixtures.ts';
import { runLessonAsClass } from './simulated-class.ts';

const talkMsMax = 5 * 60_000;

for (const [at, lesson] of readLessons()
  .filter((one) => !needsRedis(one))
  .entries()) {
  const prng = new Prng(at + 1);
  const talkMs = () => prng.next() * talkMsMax;

  test(`the outcome of the ${lesson.name} lesson does not change if the student pauses between steps or jumps to the last step`, async ({
    signal,
  }) => {
    const quick = await runLessonAsClass(lesson, signal);
    assert.equal(quick.outcome.type, 'done', JSON.stringify(quick.events.slice(-3)));
    const early = quick.events.filter((event) => event.type === 'step' && event.isComplete);
    assert.deepEqual(early, [], 'complete before anything was done');
    assert.deepEqual(quick.directed.flatMap(danglingPointers), []);
    const slow = await runLessonAsClass(lesson, signal, { talkMs });
    assert.deepEqual([slow.evidence, slow.outcome], [quick.evidence, quick.outcome]);
    const last = await runLessonAsClass(lesson, signal, { firstStep: lesson.steps.length });
    assert.deepEqual(last.world.view.nodes.map(logOf), quick.world.view.nodes.map(logOf));
  });

  test(`the ${lesson.name} lesson can be completed by typing its commands`, async ({ signal }) => {
    const { outcome, events } = await runLessonAsClass(lesson, signal, { talkMs, types: true });
    assert.equal(outcome.type, 'done', JSON.stringify(events.slice(-3)));
  });
}

for (const [version, commit, name = 'figure-8'] of [
  [1, 'eeee35a'],
  [2, '8f183a8'],
  [2, 'e392ced'],
  [3, '0d8a797'],
  [3, 'f3c0a47'],
  [3, '37d78a9', 'election'],
  [4, '34d4d37', 'one-at-a-time'],
  [4, '1bd065a'],
  [5, '1d61c19', 'log-repair'],
  [5, '79c388d'],
  [6, '566485c', 'lost-entry'],
  [6, '351d965'],
  [6, '03b5fc3'],
] as const) {
  test(`an old lesson file still runs to completion (format version ${version}, from Git commit ${commit})`, async ({
    signal,
  }) => {
    const lesson = parseLesson(fixtureText(commit, `lesson-${name}.md`), 'old.md', 'old');
    assert.equal(lesson.controlsTime, version >= 2);
    assert.equal((await runLessonAsClass(lesson, signal)).outcome.type, 'done');
  });
}

for (const [name, commands] of [
  ['lost-entry', ['n1> set a 1', 'n1> set b 2']],
  ['leader-completeness', ['n1> set x 1']],
] as const) {
  test(`the ${name} lesson asks for the writes that a script for release 0.4.0 sends`, async ({
    signal,
  }) => {
    const lesson = readLessons().find((one) => one.name === name);
    assert.ok(lesson);
    const { events } = await runLessonAsClass(lesson, signal);
    const asked = events.flatMap((event) => (event.type === 'step' ? event.commands : []));
    for (const command of commands) assert.ok(asked.includes(command), asked.join('\n'));
  });
}

for (const expected of ['no reply', 'UNCERTAIN', 'ERR']) {
  test(`a write whose node dies has no reply, which \`reply: ${expected}\` accepts`, async ({
    signal,
  }) => {
    const steps = [
      ['do: n1> set a 1', 'late reply: OK', 'until: `SET a 1` is in the log of n1'],
      ['do: kill n1', `reply: ${expected}`, 'answer: Lost.'],
    ].map((items) => `## S\n\nDo.\n\n- ${items.join('\n- ')}\n`);
    const lesson = parseLesson(`# T\n\nT.\n\n- version: 6\n\n${steps.join('\n')}`, 't.md', 't');
    const { evidence } = await runLessonAsClass(lesson, signal);
    assert.deepEqual(evidence, ['the connection was lost, with no reply']);
  });
}

function danglingPointers({ view, direction }: { view: ClusterView; direction: Direction }) {
  // A lesson step can point at parts of its picture. If the target does not exist, the picture omits the pointer's
  // label, which is how this finds such pointers.
  return direction.pointers.filter((pointer) => {
    const pointers = [{ ...pointer, label: 'found' }];
    const { labels, majorities } = slideOf(view, { ...direction, pointers });
    return labels.length + majorities.length === 0;
  });
}

function logOf({ report }: { report: { logTerms: unknown; lastLogIndex: number } | null }) {
  return [report?.logTerms, report?.lastLogIndex];
}
