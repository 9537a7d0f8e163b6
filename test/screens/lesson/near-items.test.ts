/**
 * Tests lesson file lines that almost match the `- key: value` item syntax, and the items added in
 * version 4 of the format.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseLesson } from '../../../src/screens/lesson/index.ts';

/** Parses a lesson with one step. `body` starts on line 11 of the file. */
function parse(body: string, version = 4) {
  return parseLesson(
    `# T\n\nT.\n\n- version: ${version}\n\n## S\n\nLook.\n\n${body}\n`,
    'my.md',
    'my',
  );
}

test('the lesson file line "- reveal:roles" takes effect despite the missing space after the colon, and causes a warning', () => {
  const { steps, warnings } = parse('- reveal:roles');
  assert.deepEqual([steps[0]?.cues?.before.layers, steps[0]?.instructions], [['roles'], 'Look.']);
  assert.deepEqual(warnings, ['my.md:11: put a space after "reveal:"']);
});

test('a line that resembles a "- key: value" item but is malformed is kept as text, with a warning', () => {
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

test('an indented "- key: value" line in a lesson file causes a warning, because it is read as part of the previous item', () => {
  const { warnings } = parse('- answer: So.\n  - until: there is a leader');
  assert.match(warnings.join(), /^my\.md:12: .* begin it with "- until: "$/);
});

test('the lesson parser does not warn about ordinary prose with colons, lists or URLs', () => {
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

test('lesson format version 2 treats a directive with no space after its colon as plain text, with a warning', () => {
  const { steps, warnings } = parse('- reveal:roles', 2);
  assert.equal(steps[0]?.instructions, 'Look.\n\n- reveal:roles');
  assert.equal(warnings.length, 1);
});

test('a lesson file must declare format version 4 to use setup actions ("first:") or hypothetical steps ("suppose:")', () => {
  for (const item of ['first: kill n1', 'suppose: that it rains'])
    assert.throws(() => parse(`- ${item}`, 3), { message: /^my\.md:11: .* - version: 4$/ });
});

test('a lesson step may highlight a hand-picked majority of nodes only if the step is marked as hypothetical', () => {
  const point = '- point: majority of n1, n2';
  assert.throws(() => parse(point), { message: /^my\.md:11: .* needs an item suppose/ });
  assert.equal(parse(`${point}\n- suppose: so`).steps[0]?.cues?.after.supposition, 'so');
});
