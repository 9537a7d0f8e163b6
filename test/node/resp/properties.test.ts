/** Property tests: encoding and decoding round-trip, and no input crashes a decoder. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ByteString } from '../../../src/core/base/bytes.ts';
import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  nullReply,
  type Reply,
} from '../../../src/core/base/index.ts';
import { encodeReply, ReplyDecoder } from '../../../src/node/resp/index.ts';
import { fc } from '../../helpers/fast-check.ts';
import { bytes, decodeAll, decodePieces, encodeAll } from './decoding.ts';

const byteStrings = fc
  .uint8Array({ maxLength: 60 })
  .map((array) => Buffer.from(array).toString('latin1'));

const requests = fc
  .array(fc.array(byteStrings, { minLength: 1, maxLength: 6 }), { maxLength: 12 })
  .filter((all) => all.every(([name = '']) => !/^(post|host:)$/i.test(name)));

/**
 * Generates text from valid and invalid fragments of RESP, so that errors also occur after the first byte, which random
 * bytes would rarely achieve.
 */
const brokenTexts = fc
  .array(
    fc.oneof(
      {
        weight: 3,
        arbitrary: fc.constantFrom('*1\r\n', '*2\r\n', '$4\r\n', 'PING\r\n', '$0\r\n\r\n'),
      },
      fc.constantFrom(
        '*',
        '$',
        ':',
        '+',
        '-1',
        '0',
        '9',
        '\r',
        '\n',
        '\r\n',
        ' ',
        '"',
        "'",
        '\\',
        'x',
      ),
      fc.constantFrom(
        '*0\r\n',
        '*-1\r\n',
        '$-1\r\n',
        '*1.5\r\n',
        '$99999999999\r\n',
        'POST',
        'Host:',
      ),
      byteStrings,
    ),
    { maxLength: 30 },
  )
  .map((parts) => parts.join(''));

const cuts = fc.array(fc.nat(), { maxLength: 8 });

function cutAt(text: ByteString, places: readonly number[]): ByteString[] {
  const ends = [...places.map((place) => place % (text.length + 1)), text.length];
  ends.sort((a, b) => a - b);
  return ends.map((end, at) => text.slice(ends[at - 1] ?? 0, end));
}

test('random commands survive encoding and decoding, however the bytes are split', async () => {
  const property = fc.property(requests, cuts, (sent, places) => {
    const decoded = decodePieces(cutAt(encodeAll(sent), places));
    assert.deepEqual(decoded, { requests: sent, error: null, isAttack: false });
  });
  await fc.assert(property, { numRuns: 2000 });
});

test('random input yields the same requests and the same error, however it is split', async () => {
  const property = fc.property(brokenTexts, cuts, (text, places) => {
    const whole = decodeAll(text);
    assert.deepEqual(decodePieces(cutAt(text, places)), whole);
    assert.deepEqual(decodePieces(text), whole);
    assert.ok(whole.requests.every((request) => request.length > 0));
  });
  await fc.assert(property, { numRuns: 5000 });
});

test('arbitrary bytes can be sent as double-quoted, hex-escaped inline arguments', async () => {
  const property = fc.property(fc.array(byteStrings, { minLength: 1 }), (words) => {
    const quoted = words.map((word) => {
      const escaped = bytes(word).toString('hex').replace(/../g, '\\x$&');
      return `"${escaped}"`;
    });
    assert.deepEqual(decodeAll(`ECHO ${quoted.join(' ')}\r\n`).requests, [['ECHO', ...words]]);
  });
  await fc.assert(property);
});

const printableTexts = fc.string({ maxLength: 40, unit: 'grapheme-ascii' });
const int64 = fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n });

const replies = fc.letrec<{ reply: Reply }>((tie) => ({
  reply: fc.oneof(
    { maxDepth: 6, withCrossShrink: true },
    fc.constant(nullReply),
    byteStrings.map(bulkReply),
    printableTexts.map(errorReply),
    printableTexts.map((text): Reply => ({ type: 'simple', text })),
    fc.oneof(fc.maxSafeInteger(), int64).map(integerReply),
    fc.array(tie('reply'), { maxLength: 5 }).map(arrayReply),
  ),
})).reply;

/** Normalizes integers: a value stays a bigint only if a number cannot hold it exactly. */
function normal(reply: Reply): Reply {
  if (reply.type === 'array') return arrayReply(reply.items.map(normal));
  if (reply.type !== 'integer') return reply;
  const value = Number(reply.value);
  return integerReply(Number.isSafeInteger(value) ? value : reply.value);
}

test('random replies survive RESP2 encoding and decoding, however the bytes are split', async () => {
  const property = fc.property(fc.array(replies, { maxLength: 6 }), cuts, (sent, places) => {
    const text = sent.map((reply) => encodeReply(reply, 2)).join('');
    const decoder = new ReplyDecoder();
    const received = cutAt(text, places).flatMap((piece) => decoder.decode(bytes(piece)));
    assert.deepEqual(received, sent.map(normal));
  });
  await fc.assert(property, { numRuns: 2000 });
});

test('ReplyDecoder throws no error other than LETO_DATA_DAMAGED on random input', async () => {
  const property = fc.property(brokenTexts, (text) => {
    try {
      new ReplyDecoder().decode(bytes(text));
    } catch (thrown) {
      assert.equal((thrown as { code?: unknown }).code, 'LETO_DATA_DAMAGED');
    }
  });
  await fc.assert(property, { numRuns: 5000 });
});
