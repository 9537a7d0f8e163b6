/**
 * Tests the quoting rules for splitting a command line into words. test/node/resp/inline.test.ts tests the same rules
 * through the decoder of inline Redis commands.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { splitWords } from '../../../src/core/base/split-words.ts';

for (const [line, words] of [
  ['set a 1', ['set', 'a', '1']],
  ['  get \t a ', ['get', 'a']],
  ['set a "b c"', ['set', 'a', 'b c']],
  ["set a 'b \"c'", ['set', 'a', 'b "c']],
  ['set a ""', ['set', 'a', '']],
  ['set a "\\"\\\\\\n\\x41\\q"', ['set', 'a', '"\\\nAq']],
  ["set a 'it\\'s'", ['set', 'a', "it's"]],
  ['set a "\\xff"', ['set', 'a', '\xff']],
  ['set à ü', ['set', '\xc3\xa0', '\xc3\xbc']],
  ['', []],
  ['set a"b c"', ['set', 'ab c']],
] as const) {
  test(`${JSON.stringify(line)} is split into ${words.length} words`, () => {
    assert.deepEqual(splitWords(Buffer.from(line).toString('latin1')), words);
  });
}

for (const line of ['set a "b', "set a 'b", 'set a "b"c', '"']) {
  test(`a command line with an unclosed or misplaced quote is rejected: ${line}`, () => {
    assert.equal(splitWords(Buffer.from(line).toString('latin1')), null);
  });
}
