/** BITFIELD and BITFIELD_RO, which treat a string as an array of integers of any width. */

import {
  arrayReply,
  type ByteString,
  integerReply,
  nullReply,
  type Reply,
} from '../../../base/index.ts';
import { type Args, checkBy, integerOf } from '../../arguments/arguments.ts';
import { basesOf, type CommandSpec } from '../../command-spec/command.ts';
import { bitsWritten } from '../../costs/string-estimates.ts';
import { refuseCommand, refuseSyntax } from '../../replies/refusal.ts';
import type { Store } from '../../store/store.ts';
import type { StringValue } from '../../values/chunked-string.ts';
import { readBytes, stringAt } from '../strings/byte-ranges.ts';
import { offsetOf, writeBits } from './bit-commands.ts';

type Overflow = 'wrap' | 'sat' | 'fail';

/** An integer in a string: its width and its first position, in bits. */
interface Field {
  readonly isSigned: boolean;
  readonly width: number;
  readonly offset: number;
}

interface Step {
  readonly kind: 'get' | 'set' | 'incrby';
  readonly field: Field;
  /** The value to set, or by which to increment. */
  readonly operand: bigint;
  readonly overflow: Overflow;
}

function readSteps(args: Args, isReadOnly: boolean): Step[] {
  const steps: Step[] = [];
  let overflow: Overflow = 'wrap';
  for (let at = 1; at < args.length;) {
    const kind = args[at]?.toLowerCase();
    const [type, offset, operand] = [args[at + 1], args[at + 2], args[at + 3]];
    if (kind === 'overflow' && type !== undefined) {
      overflow = overflowOf(type);
      at += 2;
    } else if (kind === 'get' && offset !== undefined) {
      steps.push({ kind, field: fieldOf(type, offset), operand: 0n, overflow });
      at += 3;
    } else if ((kind === 'set' || kind === 'incrby') && operand !== undefined) {
      const field = fieldOf(type, offset);
      steps.push({ kind, field, operand: integerOf(operand), overflow });
      at += 4;
    } else refuseSyntax();
  }
  if (isReadOnly && steps.some(({ kind }) => kind !== 'get'))
    refuseCommand('ERR BITFIELD_RO only supports the GET subcommand');
  return steps;
}

function overflowOf(text: ByteString): Overflow {
  const word = text.toLowerCase();
  if (word === 'wrap' || word === 'sat' || word === 'fail') return word;
  return refuseCommand('ERR Invalid OVERFLOW type specified');
}

/** Parses a type such as `u8` or `i16`, and an offset in bits. An offset of `#n` means n times the width. */
function fieldOf(type = '', offset = ''): Field {
  const isSigned = type.startsWith('i');
  const width = Number(type.slice(1));
  if (!/^[iu][1-9][0-9]?$/.test(type) || width > (isSigned ? 64 : 63))
    refuseCommand(
      'ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.',
    );
  const position = offset.startsWith('#') ? offsetOf(offset.slice(1), width) : offsetOf(offset);
  return { isSigned, width, offset: position };
}

/** Returns the bytes that contain a field as one number (`bits`), and the field's `shift` within that number. */
function around(text: StringValue, { width, offset }: Field) {
  const position = offset >> 3;
  const size = ((offset + width - 1) >> 3) - position + 1;
  const bytes = readBytes(text, position, size);
  let bits = 0n;
  for (let at = 0; at < size; at += 1) bits = (bits << 8n) | BigInt(bytes.charCodeAt(at));
  return { position, size, bits, shift: BigInt(8 * (position + size) - offset - width) };
}

type Surroundings = ReturnType<typeof around>;

function readField({ bits, shift }: Surroundings, { isSigned, width }: Field): bigint {
  return isSigned ? BigInt.asIntN(width, bits >> shift) : BigInt.asUintN(width, bits >> shift);
}

/** Returns the bytes around a field, with `value` in the field. */
function withField(
  { size, bits, shift }: Surroundings,
  { width }: Field,
  value: bigint,
): ByteString {
  let rest = bits ^ (BigInt.asUintN(width, value ^ (bits >> shift)) << shift);
  let bytes = '';
  for (; bytes.length < size; rest >>= 8n)
    bytes = String.fromCharCode(Number(rest & 0xffn)) + bytes;
  return bytes;
}

function fit(value: bigint, { isSigned, width }: Field, overflow: Overflow): bigint | null {
  const wrapped = isSigned ? BigInt.asIntN(width, value) : BigInt.asUintN(width, value);
  if (wrapped === value || overflow === 'wrap') return wrapped;
  if (overflow === 'fail') return null;
  const max = (1n << BigInt(isSigned ? width - 1 : width)) - 1n;
  if (value > max) return max;
  return isSigned ? ~max : 0n;
}

/** What one step replies, and the field's value before and after it. `after` is null if the step wrote nothing. */
interface StepResult {
  readonly reply: Reply;
  readonly before: bigint;
  readonly after: bigint | null;
}

function runStep(
  store: Store,
  key: ByteString,
  { kind, field, operand, overflow }: Step,
): StepResult {
  const text = stringAt(store, key) ?? '';
  const surroundings = around(text, field);
  const before = readField(surroundings, field);
  if (kind === 'get') return { reply: integerReply(before), before, after: null };
  // As in Redis, a negative value for an unsigned field is reinterpreted as an unsigned 64-bit integer.
  const given = field.isSigned ? operand : BigInt.asUintN(64, operand);
  const after = fit(kind === 'set' ? given : before + operand, field, overflow);
  if (after === null) return { reply: nullReply, before, after };
  writeBits(store, key, text, surroundings.position, withField(surroundings, field, after));
  return { reply: integerReply(kind === 'set' ? before : after), before, after };
}

function runBitfield(store: Store, args: Args, isReadOnly: boolean): Reply {
  const steps = readSteps(args, isReadOnly);
  const [key = ''] = args;
  const text = stringAt(store, key) ?? '';
  const ends = steps
    .filter(({ kind }) => kind !== 'get')
    .map(({ field: { offset, width } }) => offset + width);
  let hasGrown = false;
  // As in Redis, the string grows even when no field changes.
  if (ends.length > 0) {
    const last = (ends.reduce((max, end) => Math.max(max, end)) - 1) >> 3;
    hasGrown = writeBits(store, key, text, last, readBytes(text, last, 1));
  }
  const results = steps.map((step) => runStep(store, key, step));
  if (results.some(({ before, after }) => after !== null && (hasGrown || after !== before)))
    store.announce('$', 'setbit', key);
  return arrayReply(results.map(({ reply }) => reply));
}

const { read, write } = basesOf('bitmap');

export const bitfieldCommands: readonly CommandSpec[] = [
  {
    ...write,
    name: 'bitfield',
    arity: -2,
    since: '3.2.0',
    summary:
      'Reads, writes and increments integers of up to 64 bits that are packed into a string.',
    access: ([, ...words]) =>
      words.some((word) => /^(set|incrby)$/i.test(word)) ? 'RW access update' : 'RO access',
    event: null,
    cost: {
      elements: null,
      sizes: [bitsWritten],
      multiplies: true,
      inScripts: ['chunked', 'ranged', 'slow'],
    },
    check: checkBy((args) => readSteps(args, false)),
    run: (store, args) => runBitfield(store, args, false),
  },
  {
    ...read,
    name: 'bitfield_ro',
    arity: -2,
    since: '6.0.0',
    summary: 'Reads integers that are packed into a string: BITFIELD with GET only.',
    categories: ['fast'],
    cost: { elements: null, inScripts: ['chunked', 'ranged', 'slow'] },
    run: (store, args) => runBitfield(store, args, true),
  },
];
