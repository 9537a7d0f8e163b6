/**
 * Checks docs/teaching/writing-lessons.md against the code: its lists must be complete, and its
 * example lesson must parse.
 */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { eventNames } from '../../../src/screens/lesson/conditions/condition-form.ts';
import { conditionForms } from '../../../src/screens/lesson/conditions/parse-condition.ts';
import { nouns } from '../../../src/screens/lesson/nouns.ts';
import { parseLesson } from '../../../src/screens/lesson/parse-lesson.ts';
import { blocksOf } from '../../product/docs/markdown.ts';
import { root } from '../../product/style/source-files.ts';

const text = readFileSync(join(root, 'docs/teaching/writing-lessons.md'), 'utf8');
const blocks = blocksOf('teaching.md', text);

function blockOf(language: string): string {
  return blocks.find((block) => block.language === language)?.text ?? '';
}

test('writing-lessons.md lists every keyword that a lesson file can use for conditions, events and nodes', () => {
  assert.deepEqual(blockOf('text').split('\n'), conditionForms);
  const events = /The events are those of `leto-cluster events`: ([^.]+)\./.exec(text)?.[1];
  assert.deepEqual(events?.match(/\w+/g), [...eventNames]);
  for (const [word, { means }] of Object.entries(nouns)) {
    assert.ok(text.includes(`| \`${word}\` | ${means} |`), word);
  }
});

test('the example lesson in writing-lessons.md parses without errors', () => {
  assert.equal(parseLesson(blockOf('md'), 'teaching.md', 'example').steps.length, 3);
});
