/** Lines of a lesson file that look like items, and the items of version 4. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../src/screens/lesson/index.js';

/** `body` begins in line 11. */
function parse(body: string, version = 4) {
  return parseLesson(
    `# T\n\nT.\n\n- version: ${version}\n\n## S\n\nLook.\n\n${body}\n`,
    'my.md',
    'my',
  );
}

test('an item of the picture without its space is obeyed, with a warning', () => {
  const { steps, warnings } = parse('- reveal:roles');
  assert.deepEqual([steps[0]?.cues?.before.layers, steps[0]?.instructions], [['roles'], 'Look.']);
  assert.deepEqual(warnings, ['my.md:11: put a space after "reveal:"']);
});

test('any other line that looks like an item stays text, and gets a warning with its line', () => {
  const lines = [
    ...['- reveal roles', '-reveal: roles', 'reveal: roles', '+ hide: roles', '– point: n1'],
    ...[
      '1. do: kill n1',
      '- reveal：roles',
      '- revael:roles',
      '- first:kill n1',
      '- then point n1',
    ],
    ...['- point:to discuss later', '- Until:there is a leader'],
  ];
  for (const line of lines) {
    const { steps, warnings } = parse(line);
    assert.ok(steps[0]?.instructions.includes(line), line);
    assert.match(warnings.join('\n'), /^my\.md:11: this line is read as text; .*"$/, line);
  }
});

test('an indented item gets a warning, because it continues the item above', () => {
  const { warnings } = parse('- answer: So.\n  - until: there is a leader');
  assert.match(warnings.join(), /^my\.md:12: .* begin it with "- until: "$/);
});

test('prose gets no warning', () => {
  const lines = [
    'Question: why?',
    '- **Leader**: leads',
    '- first we look',
    '- point out the leader',
  ];
  for (const line of [
    ...lines,
    '- see https://raft.github.io',
    '- https://raft.github.io',
    '- at 10:30',
  ])
    assert.deepEqual(parse(line).warnings, [], line);
});

test('in a lesson without a picture, such a line is the text that it has always been', () => {
  const { steps, warnings } = parse('- reveal:roles', 2);
  assert.equal(steps[0]?.instructions, 'Look.\n\n- reveal:roles');
  assert.equal(warnings.length, 1);
});

test('the items of version 4 say that they need it', () => {
  for (const item of ['first: kill n1', 'suppose: that it rains'])
    assert.throws(() => parse(`- ${item}`, 3), { message: /^my\.md:11: .* - version: 4$/ });
});

test('a majority of named nodes must be called a supposition', () => {
  const point = '- point: majority of n1, n2';
  assert.throws(() => parse(point), { message: /^my\.md:11: .* needs an item suppose/ });
  assert.equal(parse(`${point}\n- suppose: so`).steps[0]?.cues?.after.supposition, 'so');
});
