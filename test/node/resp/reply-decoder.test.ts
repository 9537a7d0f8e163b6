/** Tests decoding replies, and refusing everything else. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  arrayReply,
  bulkReply,
  doubleReply,
  errorReply,
  integerReply,
  mapReply,
  nullArrayReply,
  nullReply,
  okReply,
  type Reply,
  textReply,
} from '../../../src/core/base/index.ts';
import { encodeReply, ReplyDecoder } from '../../../src/node/resp/index.ts';
import { bytes } from './decoding.ts';

function decode(...pieces: readonly string[]): Reply[] {
  const decoder = new ReplyDecoder();
  return pieces.flatMap((piece) => decoder.decode(bytes(piece)));
}

const every =
  `$1000\r\n${'v'.repeat(1000)}\r\n$-1\r\n` +
  '+OK\r\n-ERR no\r\n:0\r\n:-7\r\n:9223372036854775807\r\n$2\r\nOK\r\n$0\r\n\r\n$-1\r\n*-1\r\n*0\r\n' +
  '*3\r\n*2\r\n:1\r\n+a\r\n$4\r\na\r\nb\r\n*1\r\n*1\r\n-ERR in it\r\n+\r\n';

const everyReply: readonly Reply[] = [
  bulkReply('v'.repeat(1000)),
  nullReply,
  okReply,
  errorReply('ERR no'),
  integerReply(0),
  integerReply(-7),
  integerReply(9223372036854775807n),
  bulkReply('OK'),
  bulkReply(''),
  nullReply,
  nullArrayReply,
  arrayReply([]),
  arrayReply([
    arrayReply([integerReply(1), { type: 'simple', text: 'a' }]),
    bulkReply('a\r\nb'),
    arrayReply([arrayReply([errorReply('ERR in it')])]),
  ]),
  { type: 'simple', text: '' },
];

test('every RESP2 type is decoded, and simple strings stay distinct from bulk strings', () => {
  assert.deepEqual(decode(every), everyReply);
});

test('RESP3 doubles, verbatim strings, nulls, sets and maps survive encoding and decoding', () => {
  const sent: readonly Reply[] = [
    doubleReply('1.5'),
    textReply('a\r\nb'),
    nullReply,
    arrayReply([bulkReply('a'), doubleReply('inf')], 'set'),
    mapReply([[bulkReply('stream'), arrayReply([nullReply])]]),
    mapReply([]),
  ];
  const text = sent.map((reply) => encodeReply(reply, 3)).join('');
  assert.deepEqual(decode(text), sent);
  assert.deepEqual(decode(...text), sent);
});

test('replies are decoded correctly wherever the input is split', () => {
  assert.deepEqual(decode(...every), everyReply);
  for (let cut = 0; cut <= every.length; cut += 1) {
    assert.deepEqual(decode(every.slice(0, cut), every.slice(cut)), everyReply, `cut at ${cut}`);
  }
});

test('a reply nested 210 levels deep, as a script may return, is decoded', () => {
  const depth = 210;
  const text = `${'*1\r\n'.repeat(depth)}:1\r\n`;
  const [reply] = decode(text);
  assert.equal(reply && encodeReply(reply, 2), text);
});

test('non-UTF-8 bytes in an error reply are preserved', () => {
  assert.deepEqual(decode('-ERR \u00ff\u00e4\r\n'), [errorReply('ERR \u00ff\u00e4')]);
});

test('a 16 MiB value that arrives in chunks is decoded', () => {
  const value = 'v'.repeat(16 * 1024 * 1024);
  const text = `*2\r\n$${value.length}\r\n${value}\r\n:1\r\n`;
  const pieces = Array.from({ length: 257 }, (_, at) => text.slice(at * 65_536, (at + 1) * 65_536));
  assert.equal(pieces.join('').length, text.length);
  const [reply] = decode(...pieces);
  assert.ok(reply?.type === 'array');
  assert.ok(reply.items[0]?.type === 'bulk');
  assert.ok(reply.items[0].bytes === value, 'the value is another one');
});

const garbage: readonly (readonly [what: string, text: string])[] = [
  ['an HTTP response', 'HTTP/1.1 400 Bad Request\r\n'],
  ['an unsupported type byte', '|1\r\n'],
  ['an empty line', '\r\n'],
  ['a non-numeric integer', ':abc\r\n'],
  ['a non-numeric length', '$abc\r\n'],
  ['a fractional array length', '*1.5\r\n'],
  ['a length above 64 MiB', '$67108865\r\n'],
  ['a bulk string without its closing CRLF', '$2\r\nabcd'],
  ['a simple string with a lone CR', '+a\rb\r\n'],
  ['a line of 70 KiB', `+${'x'.repeat(70 * 1024)}`],
  ['garbage inside an array', '*2\r\n:1\r\nx'],
  ['an array that is nested too deep', '*1\r\n'.repeat(10_000)],
];

for (const [what, text] of garbage) {
  test(`${what} is rejected as an invalid reply`, () => {
    for (const pieces of [[text], [...text]]) {
      assert.throws(() => decode(':1\r\n', ...pieces), {
        name: 'LetoError',
        code: 'LETO_DATA_DAMAGED',
        message: /check the port/,
      });
    }
  });
}

test('an array header that declares 2^40 items does not allocate memory for them', () => {
  const before = process.memoryUsage().arrayBuffers;
  assert.deepEqual(decode('*1099511627776\r\n:1\r\n:2\r\n'), []);
  assert.ok(process.memoryUsage().arrayBuffers - before < 1024 * 1024);
});

test('a reply of more than 128 MiB is refused', () => {
  const decoder = new ReplyDecoder();
  const header = '$67108864\r\n';
  const value = Buffer.alloc(header.length + 67_108_864 + 2);
  value.write(header);
  value.write('\r\n', value.length - 2);
  assert.deepEqual(decoder.decode(bytes('*3\r\n')), []);
  assert.deepEqual(decoder.decode(value), []);
  assert.throws(() => decoder.decode(value), { code: 'LETO_DATA_DAMAGED' });
});

test('RESP3 pushes, booleans, big numbers and verbatim strings are decoded', () => {
  const bytes = Buffer.from('>1\r\n$1\r\na\r\n#t\r\n(12\r\n=6\r\ntxt:hi\r\n');
  assert.deepEqual(new ReplyDecoder().decode(bytes), [
    { type: 'array', items: [{ type: 'bulk', bytes: 'a' }], resp3: 'push' },
    { type: 'integer', value: 1, resp3: 'boolean' },
    { type: 'bulk', bytes: '12', resp3: 'bigNumber' },
    { type: 'bulk', bytes: 'hi', resp3: 'text', format: 'txt' },
  ]);
});
