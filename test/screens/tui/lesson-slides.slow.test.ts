/** Draws every step of the built-in lessons that can be simulated. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readLessons } from '../../../src/programs/cli/cluster/lesson/lesson-files.ts';
import { needsRedis } from '../../../src/screens/lesson/index.ts';
import { slideOf, widthOf } from '../../../src/screens/picture/index.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { type Still, slideScreen, stillsOf } from './lesson-stills.ts';

function checkFit(still: Still, columns: number, rows: number): void {
  assert.ok(still.card.direction, still.card.step);
  const slide = slideOf(still.scene.view, still.card.direction);
  if (slide.shows('dashboard')) return;
  const lines = slideScreen(still, { columns, rows }).map((line) => paintPlain(line).trimEnd());
  const screen = lines.join('\n');
  assert.ok(lines.length <= rows && lines.every((line) => widthOf(line) <= columns - 2), screen);
  assert.doesNotMatch(screen, /M more|larger terminal/);
  const verdicts = slide.comparisons.flatMap(({ verdict }) => verdict ?? []);
  const picture = lines.slice(0, rows - 12).join('\n');
  const { title } = still.card.direction;
  if (title) {
    assert.ok(picture.includes(title), screen);
    return;
  }
  const texts = [
    slide.supposition,
    ...slide.majorities.map(({ label }) => label),
    ...[...slide.labels, ...verdicts].map(({ text }) => text),
    ...verdicts.flatMap(({ reason }) => (slide.shows('logs') ? reason : [])),
    ...slide.rows.flatMap(({ node, faults }) => [node.id, faults]),
  ];
  for (const text of texts) assert.ok(picture.includes(text), `${text} is missing:\n${screen}`);
}

for (const lesson of readLessons().filter((one) => !needsRedis(one))) {
  test(`each step of the lesson ${lesson.name} fits 80x24 and 120x35 terminals without losing any text from the cluster diagram`, async () => {
    const stills = await stillsOf(lesson);
    assert.equal(new Set(stills.map(({ card }) => card.number)).size, lesson.steps.length);
    for (const still of stills) {
      checkFit(still, 80, 24);
      checkFit(still, 120, 35);
    }
  });
}
