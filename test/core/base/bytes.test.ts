import assert from 'node:assert/strict';
import { test } from 'node:test';
import { printable } from '../../../src/core/base/bytes.ts';

test('printable replaces control and non-ASCII characters with dots', () => {
  assert.equal(printable('a\r\nb\u0000\u001b[31m\u007f\u00e9~ ', 100), 'a..b..[31m..~ ');
});

test('printable truncates long text and adds an ellipsis', () => {
  assert.equal(printable('abc', 3), 'abc');
  assert.equal(printable('abcd', 3), 'abc...');
  assert.equal(printable('', 3), '');
});
