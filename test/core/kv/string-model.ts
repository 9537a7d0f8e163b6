/** A plain model of the commands on parts of strings, and a generator of such commands around the borders of chunks. */

import { fc } from '../../helpers/fast-check.ts';

export type Words = readonly string[];
/** The keys of the model. Its buffers are never modified, so copying the map copies the state. */
export type Model = Map<string, Buffer>;
type Result = number | string | null | readonly number[];

const empty = Buffer.alloc(0);
const bitAt = (bytes: Buffer, at: number) => ((bytes[at >> 3] ?? 0) >> (7 - (at & 7))) & 1;

function padded(bytes: Buffer, length: number): Buffer {
  return Buffer.concat([bytes], Math.max(length, bytes.length));
}

function withBits(bytes: Buffer, from: number, width: number, value: number): Buffer {
  const copy = padded(bytes, Math.ceil((from + width) / 8));
  for (let at = from; at < from + width; at += 1)
    if (bitAt(copy, at) !== ((value >> (from + width - 1 - at)) & 1))
      copy[at >> 3] = (copy[at >> 3] as number) ^ (0x80 >> (at & 7));
  return copy;
}

/** Returns the bits [from, to) that a range in Redis's notation names. */
function bitRange({ length }: Buffer, [start = '0', end = '-1', unit]: Words): [number, number] {
  const bits = unit === 'bit' ? 1 : 8;
  const count = (8 * length) / bits;
  const positionOf = (at: number) => Math.max(0, at < 0 ? at + count : at);
  return [bits * positionOf(Number(start)), bits * Math.min(count, positionOf(Number(end)) + 1)];
}

const isReversed = ([start, end]: Words) =>
  Number(end) < 0 && Number(end) < Number(start) && Number(start) < 0;

function read(bytes: Buffer, name: string, args: Words): Result {
  if (name === 'strlen' || name === 'setrange') return bytes.length;
  if (name === 'getbit') return bitAt(bytes, Number(args[0]));
  if (name === 'bitpos') {
    const [from, to] = bitRange(bytes, args.slice(1));
    for (let at = from; at < to; at += 1) if (`${bitAt(bytes, at)}` === args[0]) return at;
    return args[0] === '0' && args.length < 3 && from < to ? to : -1;
  }
  const [from, to] = isReversed(args) ? [0, 0] : bitRange(bytes, args);
  if (name === 'getrange') return bytes.toString('latin1', from / 8, to / 8);
  let count = 0;
  for (let at = from; at < to; at += 1) count += bitAt(bytes, at);
  return count;
}

const operations: Record<string, (a: number, b: number) => number> = {
  and: (a, b) => a & b,
  or: (a, b) => a | b,
  xor: (a, b) => a ^ b,
  not: (a) => ~a,
};

function bitOp(model: Model, [name = '', to = '', first = '', second = '']: Words): number {
  const [a, b] = [model.get(first) ?? empty, model.get(second) ?? empty];
  const result = Buffer.alloc(Math.max(a.length, b.length));
  for (let at = 0; at < result.length; at += 1)
    result[at] = operations[name]?.(a[at] ?? 0, b[at] ?? 0) ?? 0;
  if (result.length === 0) model.delete(to);
  else model.set(to, result);
  return result.length;
}

/** Returns what a command makes of a string, and what it replies. Null if it changes no part of it. */
function write(bytes: Buffer, name: string, args: Words): [Buffer, Result] | null {
  const [first = '', second = ''] = args;
  if (name === 'append' || (name === 'setrange' && second !== '')) {
    const [at, part] = name === 'append' ? [bytes.length, first] : [Number(first), second];
    const changed = padded(bytes, at + part.length);
    changed.write(part, at, 'latin1');
    return [changed, changed.length];
  }
  if (name === 'setbit')
    return [withBits(bytes, Number(first), 1, Number(second)), bitAt(bytes, Number(first))];
  if (name !== 'bitfield') return null;
  const [width, from] = [Number(second.slice(1)), Number(args[2])];
  let before = 0;
  for (let at = from; at < from + width; at += 1) before = 2 * before + bitAt(bytes, at);
  return [withBits(bytes, from, width, Number(args[3])), [before]];
}

/** Runs a command on the model, and returns what its reply should hold. */
export function runOnModel(model: Model, [name = '', key = '', ...args]: Words): Result {
  const known = model.get(key);
  const [first = ''] = args;
  if (name === 'bitop') return bitOp(model, [key, ...args]);
  if (name === 'del') return Number(model.delete(key));
  if (name === 'getset') model.set(key, Buffer.from(first, 'latin1'));
  if (['get', 'getset', 'getex'].includes(name)) return known?.toString('latin1') ?? null;
  if (name === 'copy') return known ? Number(model.set(first, known).has(first)) : 0;
  if (name === 'bitpos' && !known) return first === '1' ? -1 : 0;
  const written = write(known ?? empty, name, args);
  if (written === null) return read(known ?? empty, name, args);
  model.set(key, written[0]);
  return written[1];
}

export const modelKeys = ['a', 'b'];
const key = fc.constantFrom(...modelKeys);
const nearBorder = fc
  .tuple(fc.nat(9), fc.oneof(fc.integer({ min: -5, max: 5 }), fc.nat(4095)))
  .map(([chunk, distance]) => Math.max(0, 4096 * chunk + distance));
const byte = nearBorder.map(String);
const bit = fc.tuple(nearBorder, fc.nat(7)).map(([at, within]) => `${8 * at + within}`);
const signed = (index: fc.Arbitrary<string>) =>
  fc.oneof(
    index,
    index.map((at) => `${-1 - Number(at)}`),
  );
const text = fc
  .tuple(
    fc.constantFrom('\0', '\xff', '\x01\x80\0a\xfez\x7f'),
    fc.oneof(fc.nat(9), fc.nat(600), nearBorder),
  )
  .map(([pattern, length]) => ''.padEnd(length, pattern));
const range = fc.oneof(
  fc.constant([]),
  fc.tuple(signed(byte), signed(byte)),
  fc.tuple(signed(bit), signed(bit), fc.constant('bit')),
  bit.chain((at) => fc.nat(20).map((more) => [at, `${Number(at) + more}`, 'bit'])),
);
const zeroOrOne = fc.constantFrom('0', '1');

function command(name: string, ...parts: fc.Arbitrary<string | Words>[]): fc.Arbitrary<Words> {
  return fc.tuple(...parts).map((words) => [name, ...words.flat()]);
}

export const modelCommand = fc.oneof(
  { weight: 3, arbitrary: command('append', key, text) },
  { weight: 4, arbitrary: command('setrange', key, byte, text) },
  { weight: 3, arbitrary: command('setbit', key, bit, zeroOrOne) },
  command(
    'bitfield',
    key,
    fc.constantFrom(['set', 'u3'], ['set', 'u27']),
    bit,
    fc.nat(7).map(String),
  ),
  command('bitop', fc.constantFrom('and', 'or', 'xor'), key, key, key),
  command('bitop', fc.constant('not'), key, key),
  command('getset', key, text),
  fc.constantFrom(
    ['copy', 'a', 'b', 'replace'],
    ['del', 'a'],
    ['getex', 'a', 'ex', '100'],
    ['get', 'b'],
    ['strlen', 'a'],
  ),
  command('getbit', key, bit),
  { weight: 2, arbitrary: command('getrange', key, signed(byte), signed(byte)) },
  { weight: 2, arbitrary: command('bitcount', key, range) },
  { weight: 2, arbitrary: command('bitpos', key, zeroOrOne, fc.oneof(range, signed(byte))) },
);
