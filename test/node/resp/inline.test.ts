/** Tests inline commands. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeAll, decodePieces } from './decoding.ts';

const unbalanced = 'ERR Protocol error: unbalanced quotes in request';

function words(line: string): readonly string[] | undefined {
  const { requests, error } = decodeAll(`${line}\r\n`);
  assert.equal(error, null);
  assert.ok(requests.length <= 1);
  return requests[0];
}

test('an inline command is split at whitespace', () => {
  assert.deepEqual(words('SET key value'), ['SET', 'key', 'value']);
  assert.deepEqual(words(' \t SET\t key \r value  '), ['SET', 'key', 'value']);
});

test('an inline command may end in LF alone', () => {
  assert.deepEqual(decodeAll('PING\nPING\r\nPING').requests, [['PING'], ['PING']]);
});

test('the inline command parser skips empty and whitespace-only lines', () => {
  assert.deepEqual(decodeAll('\r\n\n   \r\n\t\nPING\r\n').requests, [['PING']]);
});

test('double-quoted arguments may contain spaces and backslash escapes', () => {
  assert.deepEqual(words('ECHO "a b"'), ['ECHO', 'a b']);
  assert.deepEqual(words('ECHO ""'), ['ECHO', '']);
  assert.deepEqual(words(String.raw`ECHO "\n\r\t\b\a\x41\xfF\\\"\q"`), [
    'ECHO',
    '\n\r\t\b\u0007A\u00ff\\"q',
  ]);
  assert.deepEqual(words(String.raw`ECHO "\x4" "\xg0"`), ['ECHO', 'x4', 'xg0']);
});

test('single-quoted arguments are literal, except for an escaped single quote', () => {
  assert.deepEqual(words(String.raw`ECHO 'it\'s \n "here"' ''`), [
    'ECHO',
    String.raw`it's \n "here"`,
    '',
  ]);
});

test('a quoted string directly after unquoted text is part of the same argument', () => {
  assert.deepEqual(words(`ECHO a"b c" d'e f'`), ['ECHO', 'ab c', 'de f']);
});

test('backslashes, NUL and bytes above 127 are literal outside quotes', () => {
  assert.deepEqual(words('a\\nb \0 \u00ff\u0080'), ['a\\nb', '\0', '\u00ff\u0080']);
});

test('unbalanced quotes are an error, and nothing after them is decoded', () => {
  for (const line of [
    '"',
    "'",
    'ECHO "a',
    "ECHO 'a",
    'ECHO "a"b',
    "ECHO 'a'b",
    'a\\"b',
    '"a\\',
    '"\\"',
  ]) {
    const expected = { requests: [['PING']], error: unbalanced, isAttack: false };
    assert.deepEqual(decodeAll(`PING\r\n${line}\r\nPING\r\n`), expected, line);
  }
});

test('an inline command of exactly 64 KiB is accepted', () => {
  const line = 'x'.repeat(64 * 1024);
  assert.deepEqual(decodeAll(`${line}\n`).requests, [[line]]);
});

test('a line over 64 KiB is a protocol error, even if it is unterminated or arrives in pieces', () => {
  const line = 'x'.repeat(64 * 1024 + 1);
  for (const text of [line, `${line}\r\n`, `"${line}`]) {
    const expected = {
      requests: [['PING']],
      error: 'ERR Protocol error: too big inline request',
      isAttack: false,
    };
    assert.deepEqual(decodeAll(`PING\r\n${text}`), expected);
    assert.deepEqual(decodePieces(`PING\r\n${text}`), expected);
  }
});
