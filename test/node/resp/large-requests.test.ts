/** Tests commands and replies that are too large to be copied in one go. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { arrayReply, bulkReply, mapReply } from '../../../src/core/base/index.ts';
import {
  encodeReply,
  encodeReplyPieces,
  encodeRequest,
  encodeRequestPieces,
  RequestDecoder,
  requestLimits,
} from '../../../src/node/resp/index.ts';
import { bufferedBytesMax } from '../../../src/node/resp/large-request.ts';
import { longBulksOf } from '../../../src/node/resp/reply-encoder.ts';
import { fc } from '../../helpers/fast-check.ts';
import { bytes, decodeAll, decodePieces, encodeAll } from './decoding.ts';

function textOf(length: number): string {
  return '*1\r\n$\u00ff7'.repeat(length / 7 + 1).slice(0, length);
}

/** Cuts a text into pieces of `size`, and into single bytes around each CR LF that follows an argument. */
function cut(text: string, size: number): string[] {
  const pieces: string[] = [];
  for (const part of text.split(/(\r\n\$\d+\r\n|\r\n\*2|\r\n$)/)) {
    const step = part.length < 20 ? 1 : size;
    for (let at = 0; at < part.length; at += step) pieces.push(part.slice(at, at + step));
  }
  return pieces;
}

test('a large command decodes to its original arguments regardless of the size of the chunks in which it arrives', async () => {
  const length = fc.oneof(
    fc.nat(3),
    fc.nat(3 * bufferedBytesMax),
    fc.integer({ min: bufferedBytesMax - 2, max: bufferedBytesMax + 2 }),
  );
  const size = fc.integer({ min: 1000, max: 2 * bufferedBytesMax });
  await fc.assert(
    fc.property(fc.array(length, { maxLength: 4 }), size, (lengths, pieceBytes) => {
      const large = ['MSET', ...lengths.map(textOf)];
      const requests = [['GET', 'a'], large, ['GET', 'b'], large];
      const decoded = decodePieces(cut(encodeAll(requests), pieceBytes));
      assert.deepEqual(decoded, { requests, error: null, isAttack: false });
      assert.equal([...encodeRequestPieces(large)].join(''), encodeRequest(large));
    }),
    { numRuns: 40 },
  );
});

test('a large command with a malformed ending causes the same protocol error whether the command arrives whole or in chunks', () => {
  const value = textOf(3 * bufferedBytesMax);
  const start = `*3\r\n$${value.length}\r\n${value}`;
  for (const rest of ['xx', '\r\n:1\r\n', '\r\n$-1\r\n', '\r\n$1\r\nabc', '\r\n$67108864\r\n']) {
    const whole = decodeAll(start + rest);
    assert.notEqual(whole.error, null);
    assert.deepEqual(decodePieces(cut(start + rest, 16_384)), whole);
  }
});

for (const [what, args] of [
  ['one long argument', [textOf(4_000_000)]],
  ['many short arguments', Array.from({ length: 1000 }, () => textOf(4000))],
] as const)
  test(`the decoder copies a bounded number of bytes per chunk for a 4 MB command with ${what}`, (t) => {
    const all = bytes(encodeRequest(['MSET', ...args]));
    const decoder = new RequestDecoder(requestLimits);
    const converted = t.mock.method(Buffer.prototype, 'toString');
    const allocated = t.mock.method(Buffer, 'allocUnsafeSlow');
    for (let at = 0; at < all.length; at += 16_384) {
      converted.mock.resetCalls();
      const { requests } = decoder.decode(all.subarray(at, at + 16_384));
      let copied = 0;
      for (const { result } of converted.mock.calls) copied += `${result}`.length;
      assert.ok(copied <= 2 * bufferedBytesMax, `${copied} bytes at ${at}`);
      assert.ok(
        requests.length === 1 || decoder.pendingBytes >= 0.99 * at,
        'memory is not counted',
      );
    }
    for (const call of allocated.mock.calls) assert.ok(call.arguments[0] <= 4 * bufferedBytesMax);
    assert.equal(decoder.pendingBytes, 0);
  });

test('a map reply with a large value is encoded in pieces of at most 64 KiB', () => {
  const reply = mapReply([[bulkReply('field'), bulkReply(textOf(1_000_000))]]);
  for (const protocol of [2, 3] as const) {
    const pieces = [...encodeReplyPieces(reply, protocol)];
    assert.equal(pieces.join(''), encodeReply(reply, protocol));
    assert.ok(pieces.every(({ length }) => length <= 64 * 1024));
  }
});

test('an array of many short items, with long ones among them, is encoded in few pieces and in order', () => {
  const short = Array.from({ length: 20_000 }, (_, at) => bulkReply(`item ${at}`));
  const reply = arrayReply([...short, bulkReply(textOf(100_000)), arrayReply(short), ...short]);
  const pieces = [...encodeReplyPieces(reply, 2)];
  assert.equal(pieces.join(''), encodeReply(reply, 2));
  assert.ok(pieces.length < 200 && pieces.every(({ length }) => length <= 64 * 1024));
});

test('the long strings of a reply are found at any depth, unless the reply is too large to be sent', () => {
  const nested = arrayReply([bulkReply('abc'), mapReply([[bulkReply('ab'), bulkReply('abcd')]])]);
  assert.deepEqual(longBulksOf(nested, 3), ['abc', 'abcd']);
  const tooLarge = arrayReply(Array(129).fill(bulkReply('x'.repeat(1024 * 1024))));
  assert.equal(longBulksOf(tooLarge, 3).length, 0);
  assert.match(String(encodeReplyPieces(tooLarge, 2).next().value), /^-ERR the reply is too large/);
});
