/** The commands on substrings and string lengths, such as GETRANGE, SETRANGE and STRLEN. */

import {
  type ByteString,
  bulkReply,
  errorReply,
  integerReply,
  type Reply,
  valueBytesMax,
} from '../../../base/index.ts';
import { type Args, integerOf, numberOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { copiedBytes, copiedText, joinedText } from '../../costs/size-estimates.ts';
import {
  appendedPart,
  overwrittenPart,
  readRange,
  sinceChunks,
} from '../../costs/string-estimates.ts';
import { limitReply, redisValueBytesMax } from '../../replies/refusal.ts';
import { latestRuleSet } from '../../rule-sets.ts';
import type { Store } from '../../store/store.ts';
import {
  ChunkedString,
  type StringValue,
  sliceOfText,
  textLengthOf,
  textOf,
} from '../../values/chunked-string.ts';
import { stringAt, writeBytes } from './byte-ranges.ts';

const { read, write } = basesOf('string');

/** How far past the end of a value SETRANGE may write, if the rule set stores the zeros in a plain string. */
const paddingBytesMax = 1024 * 1024;

const tooLong = 'ERR string exceeds maximum allowed size (proto-max-bulk-len)';
const badOffset = 'ERR offset is out of range';

function runAppend(store: Store, [key = '', tail = '']: Args): Reply {
  const value = stringAt(store, key) ?? '';
  const length = textLengthOf(value);
  if (length + tail.length > valueBytesMax) return limitReply(tooLong);
  return writePart(store, key, value, length, tail);
}

/** Writes `part` at byte `at` of a key's string, which is `value` now, and replies with the new length. */
function writePart(
  store: Store,
  key: ByteString,
  value: StringValue,
  at: number,
  part: ByteString,
): Reply {
  const length = Math.max(textLengthOf(value), at + part.length);
  if (store.owner.rules.chunksLongStrings) writeBytes(store, key, value, at, part);
  else writeWhole(store, key, value, at, part);
  return integerReply(length);
}

/** Stores the result as a plain string, even if it was a sparse bitmap. Old logs need the memory count of that. */
function writeWhole(
  store: Store,
  key: ByteString,
  value: StringValue,
  at: number,
  part: ByteString,
): void {
  const slice = (from: number, to: number) =>
    typeof value === 'string' ? value.slice(from, to) : sliceOfText(value, from, to);
  const length = textLengthOf(value);
  const start = at < length ? slice(0, at) : textOf(value) + '\0'.repeat(at - length);
  const rest = at + part.length < length ? slice(at + part.length, length) : '';
  if (value instanceof ChunkedString) store.owner.ropeKeys.hasSharedZeros = true;
  store.set(key, start + part + rest, store.deadlineMs(key));
}

/** Returns the bytes from `first` to `last`, both included; negative positions count from the end. */
function runGetRange(store: Store, [key = '', first = '', last = '']: Args): Reply {
  const [from, to] = [numberOf(first), numberOf(last)];
  const isReversed = from < 0 && to < 0 && integerOf(first) > integerOf(last);
  if (isReversed && !store.owner.rules.repliesAs72) return bulkReply('');
  const value = stringAt(store, key) ?? '';
  const positionOf = (at: number) => Math.max(0, at < 0 ? at + textLengthOf(value) : at);
  return bulkReply(isReversed ? '' : sliceOfText(value, positionOf(from), positionOf(to) + 1));
}

function checkSetRange(args: Args, rules = latestRuleSet): Reply | null {
  if (integerOf(args[1] ?? '') < 0n) return errorReply(badOffset);
  // Redis looks at the key's type before it checks the size.
  return rules.repliesAs72 ? null : checkEnd(args);
}

function checkEnd([, offset = '', part = '']: Args): Reply | null {
  const end = part === '' ? 0n : integerOf(offset) + BigInt(part.length);
  if (end > redisValueBytesMax) return errorReply(tooLong);
  return end > valueBytesMax ? limitReply(tooLong) : null;
}

/** Overwrites part of a string, padding it with zeros if the offset is past its end. */
function runSetRange(store: Store, args: Args): Reply {
  const refusal = checkSetRange(args, store.owner.rules);
  if (refusal) return refusal;
  const [key = '', offset = '', part = ''] = args;
  const value = stringAt(store, key) ?? '';
  const tooLarge = checkEnd(args);
  if (tooLarge) return tooLarge;
  const length = textLengthOf(value);
  if (part === '') return integerReply(length);
  const at = Number(offset);
  if (at - length > paddingBytesMax && !store.owner.rules.chunksLongStrings)
    return limitReply(badOffset);
  return writePart(store, key, value, at, part);
}

const getRange = {
  ...read,
  arity: 4,
  cost: {
    elements: null,
    sizes: [sinceChunks(readRange(1, copiedBytes), joinedText)],
    inScripts: ['ranged'],
  },
  run: runGetRange,
} as const;

export const stringPartCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'append',
    since: '2.0.0',
    arity: 3,
    summary: 'Adds bytes at the end of a string, and returns its new length.',
    categories: ['fast'],
    access: 'RW insert',
    cost: { elements: null, sizes: [sinceChunks(appendedPart, joinedText)], inScripts: ['ranged'] },
    run: runAppend,
  },
  {
    ...read,
    name: 'strlen',
    since: '2.2.0',
    arity: 2,
    summary: 'Returns the size of a string in bytes, or 0 if the key is missing.',
    categories: ['fast'],
    access: 'RO',
    cost: { elements: null, inScripts: ['chunked', 'ranged'] },
    run: (store, [key = '']) => integerReply(textLengthOf(stringAt(store, key))),
  },
  {
    ...write,
    name: 'setrange',
    since: '2.2.0',
    arity: 4,
    summary: 'Writes bytes into a string at an offset, filling any gap with zeros.',
    cost: {
      elements: null,
      sizes: [sinceChunks(overwrittenPart, copiedText)],
      multiplies: true,
      inScripts: ['ranged'],
    },
    check: checkSetRange,
    run: runSetRange,
  },
  {
    ...getRange,
    name: 'getrange',
    since: '2.4.0',
    summary:
      'Reads a string from one byte to another, inclusive. Negative positions count from the end.',
  },
  {
    ...getRange,
    name: 'substr',
    since: '1.0.0',
    summary: 'Another name for GETRANGE.',
  },
];
