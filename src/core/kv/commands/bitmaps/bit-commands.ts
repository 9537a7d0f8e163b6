/** SETBIT, GETBIT, BITCOUNT, BITPOS and BITOP. Bit 0 is the most significant bit of the first byte. */

import { type ByteString, integerReply, type Reply, valueBytesMax } from '../../../base/index.ts';
import { type Args, checkBy, numberOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { wholeKeys } from '../../costs/element-estimates.ts';
import { bitsCombined, bitsWritten, readTexts } from '../../costs/size-estimates.ts';
import {
  redisValueBytesMax,
  refuseAtLimit,
  refuseCommand,
  refuseSyntax,
} from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import { isPastEnd, readBitmapBytes, writeBytes } from './bytes.ts';

const { read, write } = basesOf('bitmap');

/** How many bytes BITOP passes to one String.fromCharCode call, to stay within the limit on argument counts. */
const joinedBytesMax = 8192;

const bitsSet: readonly number[] = Array.from({ length: 256 }, (_, byte) => {
  let count = 0;
  for (let rest = byte; rest > 0; rest >>= 1) count += rest & 1;
  return count;
});

/** Parses a bit offset, and multiplies it by `factor` (the field width, for BITFIELD's `#n` offsets). */
export function offsetOf(text = '', factor = 1): number {
  const error = 'ERR bit offset is not an integer or out of range';
  const offset = numberOf(text, error) * factor;
  if (offset < 0 || offset >= 8 * redisValueBytesMax) return refuseCommand(error);
  return offset < 8 * valueBytesMax ? offset : refuseAtLimit(error);
}

function readBit([, offset, bit]: Args) {
  const error = 'ERR bit is not an integer or out of range';
  const position = offsetOf(offset);
  const value = numberOf(bit, error);
  return value === 0 || value === 1 ? { position, value } : refuseCommand(error);
}

function runSetBit(store: Store, args: Args): Reply {
  const { position, value } = readBit(args);
  const [key = ''] = args;
  const byte = readBitmapBytes(store, key, position >> 3, 1).charCodeAt(0);
  const mask = 0x80 >> (position & 7);
  const changed = value === 1 ? byte | mask : byte & ~mask;
  const isChange = changed !== byte || isPastEnd(store, key, position >> 3);
  if (isChange || !store.owner.rules.watchesEveryWrite)
    writeBytes(store, key, position >> 3, String.fromCharCode(changed));
  if (isChange) store.announce('$', 'setbit', key);
  return integerReply(byte & mask ? 1 : 0);
}

function runGetBit(store: Store, [key = '', offset]: Args): Reply {
  const position = offsetOf(offset);
  const byte = readBitmapBytes(store, key, position >> 3, 1).charCodeAt(0);
  return integerReply(byte & (0x80 >> (position & 7)) ? 1 : 0);
}

/** The bits from `from` up to but not including `to`. */
interface BitRange {
  readonly from: number;
  readonly to: number;
}

type Unit = 'byte' | 'bit';

function unitOf(word: ByteString = 'byte'): Unit {
  const unit = word.toLowerCase();
  return unit === 'byte' || unit === 'bit' ? unit : refuseSyntax();
}

/** Converts an inclusive range of bytes or bits to a BitRange. Negative indexes count from the end. */
function rangeOf(size: number, start: number, end: number, unit: Unit): BitRange {
  const [length, bitsEach] = unit === 'bit' ? [8 * size, 1] : [size, 8];
  const positionOf = (at: number) => Math.min(length, Math.max(0, at < 0 ? length + at : at));
  const last = Math.min(positionOf(end), length - 1);
  return { from: positionOf(start) * bitsEach, to: (last + 1) * bitsEach };
}

function runBitCount(store: Store, [key = '', start, end, unit, ...rest]: Args): Reply {
  const text = store.get(key);
  if (text === undefined) return integerReply(0);
  if (start === undefined) return integerReply(countBits(text, { from: 0, to: 8 * text.length }));
  if (end === undefined || rest.length > 0) refuseSyntax();
  const [first, last] = [numberOf(start), numberOf(end)];
  if (first < 0 && last < 0 && first > last) return integerReply(0);
  return integerReply(countBits(text, rangeOf(text.length, first, last, unitOf(unit))));
}

function countBits(text: ByteString, { from, to }: BitRange): number {
  let count = 0;
  for (let at = from >> 3; 8 * at < to; at += 1)
    count += bitsSet[maskedByte(text, at, { from, to })] as number;
  return count;
}

/** Returns the byte at `at`, with the bits outside the range cleared. */
function maskedByte(text: ByteString, at: number, { from, to }: BitRange): number {
  const byte = text.charCodeAt(at);
  const start = Math.max(0, from - 8 * at);
  const end = Math.min(8, to - 8 * at);
  return start === 0 && end === 8 ? byte : byte & (0xff >> start) & (0xff00 >> end);
}

function runBitPos(store: Store, [key = '', bit, start, end, unit, ...rest]: Args): Reply {
  const wanted = numberOf(bit);
  if (wanted !== 0 && wanted !== 1) refuseCommand('ERR The bit argument must be 1 or 0.');
  const text = store.get(key);
  if (text === undefined) return integerReply(wanted === 1 ? -1 : 0);
  if (rest.length > 0) refuseSyntax();
  // Redis parses the unit before the end index, so if both are invalid, the error is about the unit.
  const [first, countedIn] = [numberOf(start ?? '0'), unitOf(unit)];
  const range = rangeOf(text.length, first, numberOf(end ?? '-1'), countedIn);
  const found = findBit(text, wanted, range);
  // Without an explicit end, the string is treated as padded with zeros on the right.
  const isOpen = wanted === 0 && end === undefined && range.from < range.to;
  return integerReply(found ?? (isOpen ? range.to : -1));
}

function findBit(text: ByteString, wanted: number, { from, to }: BitRange): number | null {
  const flipped = wanted === 1 ? 0 : 0xff;
  for (let at = from >> 3; 8 * at < to; at += 1) {
    const byte = String.fromCharCode(text.charCodeAt(at) ^ flipped);
    const masked = maskedByte(byte, 0, { from: from - 8 * at, to: to - 8 * at });
    if (masked !== 0) return 8 * at + Math.clz32(masked) - 24;
  }
  return null;
}

const operations: Readonly<Record<string, (a: number, b: number) => number>> = {
  and: (a, b) => a & b,
  or: (a, b) => a | b,
  xor: (a, b) => a ^ b,
  not: (a) => ~a & 0xff,
};

function readOperation([word = '', , ...keys]: Args) {
  const name = word.toLowerCase();
  const operation = Object.hasOwn(operations, name) ? operations[name] : undefined;
  if (name === 'not' && keys.length !== 1)
    refuseCommand('ERR BITOP NOT must be called with a single source key.');
  return operation ?? refuseSyntax();
}

function runBitOp(store: Store, args: Args): Reply {
  const operation = readOperation(args);
  const [, to = '', ...keys] = args;
  const sources = keys.map((key) => store.get(key) ?? '');
  // NOT gets an empty second operand, so that it can share the loop of the binary operations.
  if (operation === operations.not) sources.push('');
  const size = sources.reduce((max, { length }) => Math.max(max, length), 0);
  if (size === 0) store.delete(to);
  else store.set(to, combine(sources, size, operation));
  return integerReply(size);
}

function combine(
  [first = '', ...others]: readonly ByteString[],
  size: number,
  operation: (a: number, b: number) => number,
): ByteString {
  const byteOf = (text: ByteString, at: number) => (at < text.length ? text.charCodeAt(at) : 0);
  const parts: ByteString[] = [];
  // Reuse one array for each block of the result, which is faster than filling a new one each time.
  const bytes: number[] = [];
  for (let start = 0; start < size; start += joinedBytesMax) {
    bytes.length = Math.min(joinedBytesMax, size - start);
    for (let at = 0; at < bytes.length; at += 1) bytes[at] = byteOf(first, start + at);
    for (const other of others)
      for (let at = 0; at < bytes.length; at += 1)
        bytes[at] = operation(bytes[at] as number, byteOf(other, start + at));
    parts.push(String.fromCharCode(...bytes));
  }
  return parts.join('');
}

export const bitCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'setbit',
    arity: 4,
    since: '2.2.0',
    summary:
      'Writes one bit of a string, growing it with zeros if necessary, and returns the old bit.',
    access: 'RW access update',
    event: null,
    cost: { elements: null, sizes: [bitsWritten], multiplies: true, inScripts: ['chunked'] },
    check: checkBy(readBit),
    run: runSetBit,
  },
  {
    ...read,
    name: 'getbit',
    arity: 3,
    since: '2.2.0',
    summary: 'Reads one bit of a string. Bits past its end are 0.',
    categories: ['fast'],
    cost: { elements: null, inScripts: ['chunked'] },
    run: runGetBit,
  },
  {
    ...read,
    name: 'bitcount',
    arity: -2,
    since: '2.6.0',
    summary: 'Counts the 1 bits in a string, or in a range of its bytes or bits.',
    cost: { elements: wholeKeys, sizes: [readTexts], inScripts: ['thorough'] },
    run: runBitCount,
  },
  {
    ...read,
    name: 'bitpos',
    arity: -3,
    since: '2.8.7',
    summary: 'Returns the position of the first 0 or 1 in a string, or in a range of it.',
    cost: { elements: wholeKeys, sizes: [readTexts], inScripts: ['thorough'] },
    run: runBitPos,
  },
  {
    ...write,
    name: 'bitop',
    arity: -4,
    keys: { first: 2, last: -1, step: 1 },
    since: '2.6.0',
    summary:
      'Combines strings with AND, OR or XOR, or inverts one with NOT, into a destination key.',
    access: ['OW update', 'RO access'],
    event: 'set',
    cost: {
      elements: wholeKeys,
      sizes: [bitsCombined],
      multiplies: true,
      inScripts: ['thorough', 'estimated'],
    },
    check: checkBy(readOperation),
    run: runBitOp,
  },
];
