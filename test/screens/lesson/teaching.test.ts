/** Keeps docs/teaching/writing-lessons.md true: what it lists is what the program knows, and its lesson is one. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { eventNames } from '../../../src/screens/lesson/conditions/condition-form.js';
import { conditionForms } from '../../../src/screens/lesson/conditions/parse-condition.js';
import { nouns } from '../../../src/screens/lesson/nouns.js';
import { parseLesson } from '../../../src/screens/lesson/parse-lesson.js';
import { blocksOf } from '../../product/docs/markdown.js';
import { root } from '../../product/style/source-files.js';

const text = readFileSync(join(root, 'docs/teaching/writing-lessons.md'), 'utf8');
const blocks = blocksOf('teaching.md', text);

function blockOf(language: string): string {
  return blocks.find((block) => block.language === language)?.text ?? '';
}

test('the page for teachers lists all conditions, events and words for nodes', () => {
  assert.deepEqual(blockOf('text').split('\n'), conditionForms);
  const events = /The events are those of `leto-cluster events`: ([^.]+)\./.exec(text)?.[1];
  assert.deepEqual(events?.match(/\w+/g), [...eventNames]);
  for (const [word, { means }] of Object.entries(nouns)) {
    assert.ok(text.includes(`| \`${word}\` | ${means} |`), word);
  }
});

test('the lesson on the page for teachers has no mistake', () => {
  assert.equal(parseLesson(blockOf('md'), 'teaching.md', 'example').steps.length, 3);
});
