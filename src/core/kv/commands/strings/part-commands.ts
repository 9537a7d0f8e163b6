/** The commands on substrings and string lengths, such as GETRANGE, SETRANGE and STRLEN. */

import {
  type ByteString,
  bulkReply,
  errorReply,
  integerReply,
  type Reply,
  valueBytesMax,
} from '../../../base/index.ts';
import { type Args, integerOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { copiedText, joinedText } from '../../costs/size-estimates.ts';
import { copiedSlice } from '../../encoding/detached-slice.ts';
import { limitReply, redisValueBytesMax } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import { textLengthOf } from '../../values/chunked-string.ts';
import { readBitmapBytes } from '../bitmaps/bytes.ts';

const { read, write } = basesOf('string');

/**
 * How far past the end of a value SETRANGE may write. Without this limit, short commands could fill memory with zeros
 * before the memory limit takes effect.
 */
const paddingBytesMax = 1024 * 1024;

const tooLong = 'ERR string exceeds maximum allowed size (proto-max-bulk-len)';
const badOffset = 'ERR offset is out of range';

function runAppend(store: Store, [key = '', tail = '']: Args): Reply {
  const value = (store.get(key) ?? '') + tail;
  if (value.length > valueBytesMax) return limitReply(tooLong);
  store.set(key, value, store.deadlineMs(key));
  return integerReply(value.length);
}

/** Returns the bytes from `first` to `last`, both included; negative positions count from the end. */
function runGetRange(store: Store, [key = '', first = '', last = '']: Args): Reply {
  const [from, to] = [integerOf(first), integerOf(last)];
  if (from < 0n && to < 0n && from > to) return bulkReply('');
  const length = lengthAt(store, key);
  const positionOf = (at: bigint) =>
    Math.min(length, Math.max(0, Number(at < 0n ? at + BigInt(length) : at)));
  const start = positionOf(from);
  const count = Math.max(0, Math.min(length, positionOf(to) + 1) - start);
  const part = readBitmapBytes(store, key, start, count);
  // In V8 a substring keeps its whole parent alive, and a session or script may retain this reply, so copy it. A value
  // stored in chunks needs no copy, because only small chunks would be kept alive.
  const isView = count < length && typeof store.value(key) === 'string';
  return bulkReply(isView ? copiedSlice(part, 0, count) : part);
}

function lengthAt(store: Store, key: ByteString): number {
  return textLengthOf(store.value(key)) || (store.get(key) ?? '').length;
}

function checkSetRange([, offset = '', part = '']: Args): Reply | null {
  const at = integerOf(offset);
  if (at < 0n) return errorReply(badOffset);
  const end = part === '' ? 0n : at + BigInt(part.length);
  if (end > redisValueBytesMax) return errorReply(tooLong);
  return end > valueBytesMax ? limitReply(tooLong) : null;
}

/** Overwrites part of a string, padding it with zeros if the offset is past its end. */
function runSetRange(store: Store, args: Args): Reply {
  const refusal = checkSetRange(args);
  if (refusal) return refusal;
  const [key = '', offset = '', part = ''] = args;
  const value = store.get(key) ?? '';
  if (part === '') return integerReply(value.length);
  const at = Number(offset);
  const missing = at - value.length;
  if (missing > paddingBytesMax) return limitReply(badOffset);
  const start = missing > 0 ? value + '\0'.repeat(missing) : value.slice(0, at);
  const changed = start + part + value.slice(at + part.length);
  store.set(key, changed, store.deadlineMs(key));
  return integerReply(changed.length);
}

const getRange = { ...read, arity: 4, run: runGetRange } as const;

export const stringPartCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'append',
    since: '2.0.0',
    arity: 3,
    summary: 'Adds bytes at the end of a string, and returns its new length.',
    categories: ['fast'],
    access: 'RW insert',
    cost: { elements: null, sizes: [joinedText] },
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
    cost: { elements: null, inScripts: ['chunked'] },
    run: (store, [key = '']) => integerReply(lengthAt(store, key)),
  },
  {
    ...write,
    name: 'setrange',
    since: '2.2.0',
    arity: 4,
    summary: 'Writes bytes into a string at an offset, filling any gap with zeros.',
    cost: { elements: null, sizes: [copiedText], multiplies: true },
    check: checkSetRange,
    run: runSetRange,
  },
  {
    ...getRange,
    name: 'getrange',
    since: '2.4.0',
    summary:
      'Reads a string from one byte to another, inclusive. Negative positions count from the end.',
    cost: { elements: null, sizes: [joinedText] },
  },
  {
    ...getRange,
    name: 'substr',
    since: '1.0.0',
    summary: 'Another name for GETRANGE.',
    cost: { elements: null, sizes: [joinedText] },
  },
];
