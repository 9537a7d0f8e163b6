/** Tests the RESP2 and RESP3 forms of replies. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  arrayReply,
  bulkReply,
  doubleReply,
  errorReply,
  integerReply,
  mapReply,
  nullReply,
  okReply,
  type Reply,
} from '../../../src/core/base/index.ts';
import { encodeReply } from '../../../src/node/resp/index.ts';

function simple(text: string): Reply {
  return { type: 'simple', text };
}

const nested = arrayReply([
  integerReply(1),
  nullReply,
  mapReply([[bulkReply('a'), arrayReply([])]]),
]);

/** A reply, its form in RESP2, and its form in RESP3 where that differs. */
const forms: readonly (readonly [what: string, reply: Reply, resp2: string, resp3?: string])[] = [
  ['OK', okReply, '+OK\r\n'],
  ['a simple string', simple('PONG'), '+PONG\r\n'],
  ['an error', errorReply('ERR syntax error'), '-ERR syntax error\r\n'],
  ['zero', integerReply(0), ':0\r\n'],
  ['a small bigint', integerReply(7n), ':7\r\n'],
  ['a negative integer', integerReply(-1), ':-1\r\n'],
  [
    'an array of the integers 1023 and 1024',
    arrayReply([integerReply(1023), integerReply(1024)]),
    '*2\r\n:1023\r\n:1024\r\n',
  ],
  ['the largest integer', integerReply(2n ** 63n - 1n), ':9223372036854775807\r\n'],
  ['the smallest integer', integerReply(-(2n ** 63n)), ':-9223372036854775808\r\n'],
  ['a bigint that overflows', integerReply(2n ** 64n - 2n), ':-2\r\n'],
  ['a number beyond 53 bits', integerReply(2 ** 62), ':4611686018427387904\r\n'],
  ['a number that overflows', integerReply(2 ** 63), ':-9223372036854775808\r\n'],
  ['a bulk string', bulkReply('a\r\n\0\u00ff'), '$5\r\na\r\n\0\u00ff\r\n'],
  ['an empty bulk string', bulkReply(''), '$0\r\n\r\n'],
  ['null', nullReply, '$-1\r\n', '_\r\n'],
  ['an empty array', arrayReply([]), '*0\r\n'],
  [
    'a map',
    mapReply([[bulkReply('a'), integerReply(1)]]),
    '*2\r\n$1\r\na\r\n:1\r\n',
    '%1\r\n$1\r\na\r\n:1\r\n',
  ],
  ['a number with decimals', doubleReply('1.5'), '$3\r\n1.5\r\n', ',1.5\r\n'],
  [
    'a set',
    arrayReply([integerReply(1), integerReply(2)], 'set'),
    '*2\r\n:1\r\n:2\r\n',
    '~2\r\n:1\r\n:2\r\n',
  ],
  [
    'a list of pairs',
    arrayReply([bulkReply('a'), doubleReply('1'), bulkReply('b'), doubleReply('2')], 'pairs'),
    '*4\r\n$1\r\na\r\n$1\r\n1\r\n$1\r\nb\r\n$1\r\n2\r\n',
    '*2\r\n*2\r\n$1\r\na\r\n,1\r\n*2\r\n$1\r\nb\r\n,2\r\n',
  ],
  [
    'an array that is a map in RESP3',
    arrayReply([arrayReply([bulkReply('a'), integerReply(1)])], 'map'),
    '*1\r\n*2\r\n$1\r\na\r\n:1\r\n',
    '%1\r\n$1\r\na\r\n:1\r\n',
  ],
  [
    'a nested reply',
    nested,
    '*3\r\n:1\r\n$-1\r\n*2\r\n$1\r\na\r\n*0\r\n',
    '*3\r\n:1\r\n_\r\n%1\r\n$1\r\na\r\n*0\r\n',
  ],
];

for (const [what, reply, resp2, resp3 = resp2] of forms) {
  test(`${what} is encoded correctly in RESP2 and RESP3`, () => {
    assert.equal(encodeReply(reply, 2), resp2);
    assert.equal(encodeReply(reply, 3), resp3);
  });
}

test('control characters in an error or simple string are replaced, so echoed input cannot inject a reply', () => {
  for (const make of [errorReply, simple]) {
    const text = encodeReply(make('ERR unknown command `a\r\n+OK\r\n\0\u001b[2J`'), 2);
    assert.equal(text.slice(1), 'ERR unknown command `a  +OK  ..[2J`\r\n');
  }
});

test('an error reply replaces U+010D and U+010A with dots, because they would be sent as CR and LF', () => {
  assert.equal(encodeReply(errorReply('ERR \u010d\u010a+OK'), 2), '-ERR ..+OK\r\n');
});

test('a long error reply is truncated', () => {
  assert.match(encodeReply(errorReply('x'.repeat(1024)), 2), /^-x{1024}\r\n$/);
  const text = encodeReply(errorReply('x'.repeat(1025)), 2);
  assert.equal(text, `-${'x'.repeat(1024)}...\r\n`);
});

test('encoding a non-integer as an integer reply throws', () => {
  for (const value of [1.5, Number.NaN]) {
    assert.throws(() => encodeReply(integerReply(value), 2), { code: 'LETO_ASSERTION' });
  }
});

test('a reply of more than 128 MiB becomes an error, however deep its large part is nested', () => {
  const value = bulkReply('x'.repeat(64 * 1024 * 1024));
  const values = arrayReply(Array.from({ length: 100 }, () => value));
  for (const reply of [
    values,
    arrayReply([values, values]),
    mapReply([[bulkReply('k'), values]]),
  ]) {
    const text = encodeReply(reply, 2);
    assert.equal(text.slice(0, 100), '-ERR the reply is too large: ask for less at once\r\n');
  }
  assert.equal(
    encodeReply(arrayReply([value]), 2).length,
    '*1\r\n$67108864\r\n\r\n'.length + 67_108_864,
  );
});
