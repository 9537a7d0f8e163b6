/** Tests ByteReader and ByteWriter. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ByteReader, ByteWriter } from '../../../src/node/codec/index.ts';
import { fc } from '../../helpers/fast-check.ts';

const byteString = fc.uint8Array({ maxLength: 300 }).map((bytes) => String.fromCharCode(...bytes));

const piece = fc.oneof(
  fc.record({ type: fc.constant('uint8' as const), value: fc.nat(255) }),
  fc.record({ type: fc.constant('uint32' as const), value: fc.nat(2 ** 32 - 1) }),
  fc.record({ type: fc.constant('varint' as const), value: fc.maxSafeNat() }),
  fc.record({ type: fc.constant('bytes' as const), value: byteString }),
);
type Piece = typeof piece extends fc.Arbitrary<infer T> ? T : never;

function write(writer: ByteWriter, pieces: readonly Piece[]): Uint8Array {
  for (const { type, value } of pieces) {
    if (type === 'bytes') writer.bytes(value);
    else writer[type](value);
  }
  return writer.take();
}

function read(reader: ByteReader, pieces: readonly Piece[]): unknown[] {
  return pieces.map(({ type }) => reader[type]());
}

test('ByteReader reads back every value that ByteWriter wrote', async () => {
  const writer = new ByteWriter();
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 20 }), (pieces) => {
      const reader = new ByteReader(write(writer, pieces));
      assert.deepEqual(
        read(reader, pieces),
        pieces.map(({ value }) => value),
      );
      assert.ok(reader.isAtEnd);
    }),
  );
});

test('a varint takes one byte for every seven bits', () => {
  const sizes: [value: number, bytes: number][] = [
    [0, 1],
    [127, 1],
    [128, 2],
    [2 ** 14 - 1, 2],
    [2 ** 14, 3],
    [2 ** 32, 5],
    [Number.MAX_SAFE_INTEGER, 8],
  ];
  for (const [value, bytes] of sizes) {
    const writer = new ByteWriter();
    writer.varint(value);
    assert.equal(writer.length, bytes, `${value}`);
    assert.equal(new ByteReader(writer.take()).varint(), value);
  }
});

test('reading truncated input throws LETO_DATA_DAMAGED', async () => {
  const writer = new ByteWriter();
  await fc.assert(
    fc.property(fc.array(piece, { minLength: 1, maxLength: 10 }), fc.nat(), (pieces, at) => {
      const bytes = write(writer, pieces);
      const reader = new ByteReader(bytes.subarray(0, at % bytes.length));
      assert.throws(() => read(reader, pieces), { name: 'LetoError', code: 'LETO_DATA_DAMAGED' });
    }),
  );
});

test('a length prefix beyond the end of the input throws LETO_DATA_DAMAGED', () => {
  for (const length of [1, 2 ** 31, Number.MAX_SAFE_INTEGER]) {
    const writer = new ByteWriter();
    writer.varint(length);
    assert.throws(() => new ByteReader(writer.take()).bytes(), { code: 'LETO_DATA_DAMAGED' });
  }
});

test('a varint above 2^53 - 1 or with too many bytes throws LETO_DATA_DAMAGED', () => {
  const numbers = [
    [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x10],
    [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x01],
    [...Array(20).fill(0xff), 0x00],
    [...Array(8).fill(0x80), 0x01],
    [...Array(160).fill(0x80), 0x00],
  ];
  for (const number of numbers) {
    assert.throws(() => new ByteReader(Uint8Array.from(number)).varint(), {
      code: 'LETO_DATA_DAMAGED',
    });
  }
});

test('ByteReader on a subarray reads from its start and reports positions relative to it', () => {
  const whole = Uint8Array.from([9, 9, 1, 2, 9]);
  const reader = new ByteReader(whole.subarray(2, 4));
  assert.equal(reader.at, 0);
  assert.equal(reader.uint8(), 1);
  assert.equal(reader.at, 1);
  assert.ok(!reader.isAtEnd);
  assert.equal(reader.uint8(), 2);
  assert.ok(reader.isAtEnd);
});

test('ByteWriter grows as needed and never overwrites a buffer that it has returned', () => {
  const writer = new ByteWriter();
  const large = 'x'.repeat(3_000_000);
  writer.uint8(7);
  writer.bytes(large);
  const first = writer.take();
  assert.equal(writer.length, 0);
  writer.bytes('y'.repeat(1000));
  const second = writer.take();
  const reader = new ByteReader(first);
  assert.equal(reader.uint8(), 7);
  assert.equal(reader.bytes(), large);
  assert.equal(new ByteReader(second).bytes(), 'y'.repeat(1000));
  assert.equal(first.byteLength, first.buffer.byteLength, 'it has a buffer of its own');
});

test('ByteWriter.peek returns the written bytes from a given offset without consuming them', () => {
  const writer = new ByteWriter();
  for (const byte of [1, 2, 3]) writer.uint8(byte);
  assert.deepEqual([...writer.peek()], [1, 2, 3]);
  assert.deepEqual([...writer.peek(2)], [3]);
  assert.deepEqual([...writer.take()], [1, 2, 3]);
});
