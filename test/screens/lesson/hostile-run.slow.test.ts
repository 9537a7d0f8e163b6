/**
 * Runs a lesson with escape sequences and HTML in all of its free text, and checks every output.
 */

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { renderLessonReport, type TimedLessonEvent } from '../../../src/screens/lesson/index.ts';
import {
  assertInertMarkdown,
  assertNoControls,
  hostile,
  mapValues,
} from '../../helpers/hostile-text.ts';
import { Program } from '../../helpers/program.ts';
import { hostileLesson } from './hostile-lesson.ts';

async function runLesson(program: Program, ...flags: readonly string[]): Promise<string> {
  const file = join(program.home, 'lesson.md');
  writeFileSync(file, hostileLesson());
  const { code, stdout, stderr } = await program.run('lesson', file, '--auto', ...flags);
  assert.equal(code, 0, stderr);
  assertNoControls(stdout + stderr);
  return stdout;
}

test('control characters and HTML in a lesson are escaped in the console and in the report', async (t) => {
  const program = Program.create(t);
  const file = join(program.home, 'report.md');
  assert.match(await runLesson(program, '--plain', '--report', file), /\\x1b\]0;MARK\\x07/);
  const report = readFileSync(file, 'utf8');
  assert.match(report, /\*\*Evidence:\*\* .*&lt;img/);
  assert.doesNotMatch(report, /by the student/);
  assertInertMarkdown(report);
});

test("markup in any text field of a lesson's events is escaped in the Markdown report", async (t) => {
  const lines = (await runLesson(Program.create(t), '--json')).trimEnd().split('\n');
  const events = lines.map((line): TimedLessonEvent => JSON.parse(line));
  assert.ok(events.some((event) => event.type === 'lesson' && event.title.endsWith(hostile)));
  const marked = mapValues(events, (value, place) =>
    typeof value === 'string' && !place.endsWith('.type') ? `${value}\n\n${hostile}` : value,
  );
  assertInertMarkdown(renderLessonReport(marked));
});

test('an error that quotes a huge argument with control characters is one short, escaped line', async (t) => {
  const program = Program.create(t);
  const file = join(program.home, 'lesson.md');
  const word = hostile + 'x'.repeat(9000);
  writeFileSync(file, `# T\n\nT.\n\n## S\n\nS.\n\n- until: there is a leader\n- do: ${word}\n`);
  for (const args of [
    ['lesson', file],
    [word],
    ['kill', 'n1', `--${word}`],
    ['up', '--nodes', word],
    ['replay', word, '--json'],
    ['status', '--name', word],
  ]) {
    const { code, stderr } = await program.run(...args);
    assert.notEqual(code, 0);
    assertNoControls(stderr);
    assert.match(stderr, /^leto-cluster: .{1,600}\n$/);
  }
});
