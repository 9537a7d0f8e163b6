/** SETBIT, GETBIT, BITCOUNT, BITPOS and BITOP. Bit 0 is the most significant bit of the first byte. */

import { type ByteString, integerReply, type Reply, valueBytesMax } from '../../../base/index.ts';
import { type Args, checkBy, numberOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import type { CommandCost } from '../../command-spec/command-cost.ts';
import { wholeKeys } from '../../costs/element-estimates.ts';
import { copiedBytes, joinedBytes, readTexts } from '../../costs/size-estimates.ts';
import {
  bitsCombined,
  bitsWritten,
  noVisits,
  readRange,
  sinceChunks,
} from '../../costs/string-estimates.ts';
import {
  redisValueBytesMax,
  refuseAtLimit,
  refuseCommand,
  refuseSyntax,
} from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import {
  ChunkedString,
  type StringValue,
  sliceOfText,
  textLengthOf,
} from '../../values/chunked-string.ts';
import { readBytes, stringAt, writeBytes } from '../strings/byte-ranges.ts';
import {
  type BitOperation,
  type BitRange,
  combinedChunks,
  countBits,
  findBit,
} from './bit-scans.ts';

const { read, write } = basesOf('bitmap');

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

/**
 * Writes bytes into a key's string, which is `value` now, and returns whether that changed it. As in Redis, a write
 * that changes nothing does not count for WATCH.
 */
export function writeBits(
  store: Store,
  key: ByteString,
  value: StringValue,
  position: number,
  bytes: ByteString,
): boolean {
  const isChange = sliceOfText(value, position, position + bytes.length) !== bytes;
  if (isChange || !store.owner.rules.watchesEveryWrite)
    writeBytes(store, key, value, position, bytes);
  return isChange;
}

function runSetBit(store: Store, args: Args): Reply {
  const { position, value } = readBit(args);
  const [key = ''] = args;
  const text = stringAt(store, key) ?? '';
  const byte = readBytes(text, position >> 3, 1).charCodeAt(0);
  const mask = 0x80 >> (position & 7);
  const changed = String.fromCharCode(value === 1 ? byte | mask : byte & ~mask);
  if (writeBits(store, key, text, position >> 3, changed)) store.announce('$', 'setbit', key);
  return integerReply(byte & mask ? 1 : 0);
}

function runGetBit(store: Store, [key = '', offset]: Args): Reply {
  const position = offsetOf(offset);
  const byte = readBytes(stringAt(store, key) ?? '', position >> 3, 1).charCodeAt(0);
  return integerReply(byte & (0x80 >> (position & 7)) ? 1 : 0);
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
  const text = stringAt(store, key);
  if (text === undefined) return integerReply(0);
  if (start === undefined)
    return integerReply(countBits(text, { from: 0, to: 8 * textLengthOf(text) }));
  if (end === undefined || rest.length > 0) refuseSyntax();
  const [first, last] = [numberOf(start), numberOf(end)];
  if (first < 0 && last < 0 && first > last) return integerReply(0);
  return integerReply(countBits(text, rangeOf(textLengthOf(text), first, last, unitOf(unit))));
}

function runBitPos(store: Store, [key = '', bit, start, end, unit, ...rest]: Args): Reply {
  const wanted = numberOf(bit);
  if (wanted !== 0 && wanted !== 1) refuseCommand('ERR The bit argument must be 1 or 0.');
  const text = stringAt(store, key);
  if (text === undefined) return integerReply(wanted === 1 ? -1 : 0);
  if (rest.length > 0) refuseSyntax();
  // Redis parses the unit before the end index, so if both are invalid, the error is about the unit.
  const [first, countedIn] = [numberOf(start ?? '0'), unitOf(unit)];
  const range = rangeOf(textLengthOf(text), first, numberOf(end ?? '-1'), countedIn);
  const found = findBit(text, wanted, range);
  // Without an explicit end, the string is treated as padded with zeros on the right.
  const isOpen = wanted === 0 && end === undefined && range.from < range.to;
  return integerReply(found ?? (isOpen ? range.to : -1));
}

const operations: readonly BitOperation[] = ['and', 'or', 'xor', 'not'];

function readOperation([word = '', , ...keys]: Args): BitOperation {
  const name = word.toLowerCase();
  if (name === 'not' && keys.length !== 1)
    refuseCommand('ERR BITOP NOT must be called with a single source key.');
  return operations.find((operation) => operation === name) ?? refuseSyntax();
}

function runBitOp(store: Store, args: Args): Reply {
  const operation = readOperation(args);
  const [, to = '', ...keys] = args;
  const sources = keys.map((key) => stringAt(store, key) ?? '');
  const chunks = combinedChunks(operation, sources);
  // Sparse bitmaps must not give a result that takes memory for its zeros.
  const isChunked =
    store.owner.rules.chunksLongStrings && sources.some((value) => value instanceof ChunkedString);
  const result = isChunked ? ChunkedString.of(chunks) : [...chunks].join('');
  if (result === '') store.delete(to);
  else store.set(to, result);
  return integerReply(textLengthOf(result));
}

/** The cost of a command that scans the range at `args[at]`. */
function scanCost(at: number, bytesPerVisit: number): CommandCost {
  return {
    elements: sinceChunks(noVisits, wholeKeys),
    sizes: [sinceChunks(readRange(at, bytesPerVisit), readTexts)],
    inScripts: ['thorough', 'ranged'],
  };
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
    cost: {
      elements: null,
      sizes: [bitsWritten],
      multiplies: true,
      inScripts: ['chunked', 'ranged'],
    },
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
    cost: { elements: null, inScripts: ['chunked', 'ranged'] },
    run: runGetBit,
  },
  {
    ...read,
    name: 'bitcount',
    arity: -2,
    since: '2.6.0',
    summary: 'Counts the 1 bits in a string, or in a range of its bytes or bits.',
    cost: scanCost(1, copiedBytes),
    run: runBitCount,
  },
  {
    ...read,
    name: 'bitpos',
    arity: -3,
    since: '2.8.7',
    summary: 'Returns the position of the first 0 or 1 in a string, or in a range of it.',
    cost: scanCost(2, joinedBytes),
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
