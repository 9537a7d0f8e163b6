/** Tests how long text and control characters are shown. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  badOption,
  shortened,
  shownBytes,
  shownLimits,
  toUtf8,
  withEscapedControls,
  withVisibleControls,
} from '../../../src/core/base/index.ts';

test('shortened() leaves short text unchanged, and replaces the middle of long text with an ellipsis', () => {
  assert.equal(shortened('abcdefghi', 9), 'abcdefghi');
  assert.equal(shortened('abcdefghijkl', 9), 'abc...jkl');
  assert.equal(shortened('😀'.repeat(20), 9), '😀...😀');
});

test('a long path in an error message is not shortened', () => {
  const message = `can't read ${'p'.repeat(shownLimits.wordLengthMax)} (ENOENT); check the path`;
  assert.equal(badOption(message).message, message);
});

test('a very long error message is shortened in the middle, so its start and end remain', () => {
  for (const unit of ['x', 'x ', ' ', '\n']) {
    const { message } = badOption(`unknown verb "${unit.repeat(2 ** 20)}"; try kill`);
    assert.match(message, /^unknown verb ".*\.\.\..*"; try kill$/s);
    assert.ok(message.length <= 600);
  }
});

const text = 'a\x00\x07\x1b[2J\x7f\x9b\r\n\u2028\u202e\u2066\u200fé日👩‍💻';

test('withVisibleControls escapes control characters and leaves other characters unchanged', () => {
  assert.equal(
    withVisibleControls(text, '\n'),
    'a\\x00\\x07\\x1b[2J\\x7f\\x9b\\x0d\n\\u2028\\u202e\\u2066\u200fé日👩‍💻',
  );
});

test('JSON still parses to the same value after its control characters are escaped', () => {
  const json = withEscapedControls(JSON.stringify({ text }, null, 2));
  assert.equal(withVisibleControls(json, '\n'), json);
  assert.deepEqual(JSON.parse(json), { text });
});

test('valid UTF-8 is shown as it was typed, and control characters and other bytes as dots', () => {
  for (const text of ['Zoë', 'Ελλάδα', '山田', '👨‍👩‍👧', 'שלום'])
    assert.equal(shownBytes(toUtf8(text), 64), text);
  assert.equal(shownBytes(toUtf8('ë\x1b[2J\x9b\u202e\u2066\n'), 64), 'ë.[2J....');
  // Latin-1, an overlong escape character, and a surrogate.
  for (const bytes of ['\xeb\xeb\xeb', '\xe0\x80\x9b', '\xed\xa0\x80'])
    assert.equal(shownBytes(`a${bytes}`, 64), 'a...');
});

test('a value that is cut inside a character loses only that character', () => {
  const bytes = toUtf8('aë山😀');
  assert.deepEqual(
    Array.from({ length: 11 }, (_, bytesMax) => shownBytes(bytes, bytesMax)),
    ['...', 'a...', 'a...', ...Array(3).fill('aë...'), ...Array(4).fill('aë山...'), 'aë山😀'],
  );
});
