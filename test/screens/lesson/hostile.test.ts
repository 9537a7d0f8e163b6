/** Lesson files are untrusted, so their text must be escaped and their size limited. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shownLimits } from '../../../src/core/base/index.ts';
import { parseVerbLine } from '../../../src/core/control/index.ts';
import { createWorld } from '../../../src/engines/world/index.ts';
import { parseLesson } from '../../../src/screens/lesson/index.ts';
import { lessonLimits } from '../../../src/screens/lesson/lesson-limits.ts';
import type { LessonScene } from '../../../src/screens/lesson/lesson-scene.ts';
import { type MarkdownBlock, toMarkdown } from '../../../src/screens/lesson/markdown.ts';
import { assertInertMarkdown, hostile } from '../../helpers/hostile-text.ts';

const head = '# Title\n\nTeaches.\n\n';
const step = '## Step\n\nDo it.\n\n- until: there is a leader\n';

function assertRefused(text: string, message: RegExp): void {
  assert.throws(() => parseLesson(text, 'l.md', 'l'), { code: 'LETO_BAD_OPTION', message });
}

test('a lesson that exceeds a size limit is rejected with the line number and the limit', () => {
  const { stepsMax, itemsMax, textLengthMax, namesMax } = lessonLimits;
  assert.equal(parseLesson(head + step.repeat(stepsMax), 'l.md', 'l').steps.length, stepsMax);
  assertRefused(head + step.repeat(stepsMax + 1), /^l.md:1005: a lesson has at most 200 steps/);
  assertRefused(head + step + '- do: heal\n'.repeat(itemsMax), /^l.md:109: .* at most 100 items/);
  assertRefused(
    `${head + step}- hint: ${'x'.repeat(textLengthMax + 1)}`,
    /^l.md:10: .* 10000 char/,
  );
  const remembering = `${step}- remember: a = leader\n- remember: b = leader\n`;
  assertRefused(head + remembering.repeat(namesMax / 2 + 1), /at most 200 names/);
  assertRefused(`${head + step}- remember: ${'a'.repeat(65)} = leader`, /at most 64 characters/);
});

test('a lesson action with too many commands, too many bytes or an invalid argument is rejected', () => {
  const refusals = {
    '99999999999 x leader> incr a': /at most 100000 commands/,
    '50001 x leader> incr a; incr b': /at most 100000 commands/,
    'leader> mset a <1 bytes> b <99999999999 bytes>': /at most 10000000 bytes/,
    '27 x leader> set a <10000000 bytes>': /at most 268435456 bytes/,
    'lose 1&calc': /lose needs the number of a message/,
  };
  for (const [action, message] of Object.entries(refusals)) {
    assertRefused(`${head + step}- do: ${action}`, message);
  }
  parseLesson(`${head + step}- do: record --stop\n- do: run n1`, 'l.md', 'l');
});

test('the file name in a lesson\'s "record" action is sanitized so that it cannot name a network share or a shell startup file', () => {
  const files = {
    '../out/run.jsonl': '../out/run.jsonl',
    'run.log': 'run.log',
    demo: 'demo.jsonl',
    '.zshenv': '.zshenv.jsonl',
    "bob's&.jsonl": 'bob_s_.jsonl',
    '//host/share/run.jsonl': '/host/share/run.jsonl',
    '\\\\host\\share\\run.jsonl': '/host\\share\\run.jsonl',
  };
  for (const [written, file] of Object.entries(files)) {
    const { steps } = parseLesson(`${head + step}- do: record ${written}`, 'l.md', 'l');
    const scene = { view: createWorld().view } as LessonScene;
    assert.deepEqual(steps[0]?.actions(scene), [
      { type: 'intent', intent: { ...parseVerbLine('record'), file } },
    ]);
  }
});

test('the lesson parser rejects overlong text that would take quadratic time to parse', () => {
  const count = 2 ** 19;
  for (const text of [
    '<!--'.repeat(count),
    `#${' '.repeat(count)}${'a'.repeat(count)}\rb`,
    `- do:${' '.repeat(count)}${'a'.repeat(count)}\rb`,
    `- hint: a\n${' bcdefgh\n'.repeat(count / 4)}`,
  ]) {
    assertRefused(`${head}## Step\n${text}`, /at most 10000 characters/);
  }
});

test('the lesson parser shortens long error messages, and ends a long list of errors with "and N more"', () => {
  const lines = `- until: ${'word '.repeat(1000)}\n`.repeat(12);
  assert.throws(
    () => parseLesson(head + step + lines, 'l.md', 'l'),
    ({ message }: Error) =>
      message.split('\n').every(({ length }) => length <= shownLimits.messageLengthMax) &&
      /the nearest is: .*\nand 2 more$/.test(message),
  );
});

test('toMarkdown escapes text so that it cannot become HTML, a link or another block', () => {
  const texts = [hostile, `a\n\n${hostile}`, '``<b>`', '\\`<b>`', '`a`<b>`', '[a]: b'];
  const blocks = texts.flatMap((text): MarkdownBlock[] => [
    { type: 'heading', parts: [{ prose: text }, text] },
    { type: 'paragraph', parts: [text, ' ', { prose: text }] },
    { type: 'code', text },
    { type: 'item', parts: [text] },
  ]);
  assertInertMarkdown(toMarkdown(blocks));
});

test('toMarkdown escapes Markdown syntax in plain strings, but keeps it in text passed as { prose }', () => {
  const paragraph = (part: string | { prose: string }) =>
    toMarkdown([{ type: 'paragraph', parts: [part] }]).trimEnd();
  const prose = 'Type `kill <node>`, *now*: n1 > n2 & so on.';
  assert.equal(paragraph({ prose }), prose);
  assert.equal(
    paragraph('SET my_key *a* _b_ `c` &lt; a|b'),
    'SET my_key \\*a\\* \\_b\\_ \\`c\\` &amp;lt; a\\|b',
  );
  assert.equal(paragraph('see http://a.test'), 'see http\\://a.test');
  assert.deepEqual(['# a', '> a', '- a', '1. a', '1.5 s'].map(paragraph), [
    '\\# a',
    '\\> a',
    '\\- a',
    '1\\. a',
    '1.5 s',
  ]);
});
