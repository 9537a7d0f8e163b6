/**
 * HyperLogLog registers, which estimate the number of distinct elements. They are stored in a string in Redis's format:
 * dense (6 bits per register) or sparse (run-length encoded).
 */

import type { ByteString } from '../../../base/index.ts';
import { murmurHash64 } from './murmur-hash.ts';

const registerBits = 14;
export const registerCount = 2 ** registerBits;
/** How many bits of an element's 64-bit hash remain after the register index. They set the register's value. */
const patternBits = 64 - registerBits;

const magic = 'HYLL';
const headerBytes = 16;
const denseBytes = headerBytes + (registerCount * 6) / 8;
/** The header's cached cardinality field, with the flag set that marks the cache as invalid. */
const noCachedCount = '\0\0\0\0\0\0\0\u0080';
const denseHeader = `${magic}\u0000\0\0\0${noCachedCount}`;
const sparseHeader = `${magic}\u0001\0\0\0${noCachedCount}`;

/** The sparse encoding is converted to dense when its size or a register exceeds these limits. */
const sparseBytesMax = 3000;
const sparseRegisterMax = 32;

/** Returns whether a string looks like a HyperLogLog. Its registers may be damaged nevertheless. */
export function isHyperLogLog(text: ByteString): boolean {
  if (!text.startsWith(magic) || text.length < headerBytes) return false;
  const encoding = text.charCodeAt(magic.length);
  return encoding === 1 || (encoding === 0 && text.length === denseBytes);
}

export function isDense(text: ByteString): boolean {
  return text.charCodeAt(magic.length) === 0;
}

/** Decodes a HyperLogLog string to one byte per register. Returns null if the string is corrupt. */
export function decodeRegisters(text: ByteString): Uint8Array | null {
  return isDense(text) ? decodeDense(text) : decodeSparse(text);
}

function decodeDense(text: ByteString): Uint8Array {
  const registers = new Uint8Array(registerCount);
  for (let at = 0; at < registerCount; at += 4) {
    const byte = headerBytes + (at / 4) * 3;
    const bits =
      text.charCodeAt(byte) | (text.charCodeAt(byte + 1) << 8) | (text.charCodeAt(byte + 2) << 16);
    for (let each = 0; each < 4; each += 1) registers[at + each] = (bits >> (6 * each)) & 63;
  }
  return registers;
}

function decodeSparse(text: ByteString): Uint8Array | null {
  const registers = new Uint8Array(registerCount);
  let register = 0;
  for (let at = headerBytes; at < text.length && register <= registerCount; at += 1) {
    const byte = text.charCodeAt(at);
    if (byte >= 0x80) {
      const length = (byte & 3) + 1;
      registers.fill(((byte >> 2) & 31) + 1, register, register + length);
      register += length;
    } else if (byte >= 0x40) {
      at += 1;
      register += (((byte & 63) << 8) | text.charCodeAt(at)) + 1;
    } else register += (byte & 63) + 1;
  }
  return register === registerCount ? registers : null;
}

/** Encodes the registers as sparse if they fit and `mustBeDense` is false, and as dense otherwise. */
export function encodeRegisters(registers: Uint8Array, mustBeDense: boolean): ByteString {
  return (mustBeDense ? null : encodeSparse(registers)) ?? encodeDense(registers);
}

function encodeDense(registers: Uint8Array): ByteString {
  const bytes: number[] = [];
  for (let at = 0; at < registerCount; at += 4) {
    let bits = 0;
    for (let each = 0; each < 4; each += 1) bits |= (registers[at + each] as number) << (6 * each);
    bytes.push(bits & 255, (bits >> 8) & 255, bits >> 16);
  }
  return denseHeader + String.fromCharCode(...bytes);
}

function encodeSparse(registers: Uint8Array): ByteString | null {
  const bytes: number[] = [];
  for (let at = 0; at < registerCount;) {
    const value = registers[at] as number;
    let end = at + 1;
    while (end < registerCount && registers[end] === value) end += 1;
    if (value > sparseRegisterMax || bytes.length > sparseBytesMax) return null;
    if (value === 0) bytes.push(...zeroRun(end - at));
    else
      for (; at < end; at += 4) bytes.push(0x80 | ((value - 1) << 2) | (Math.min(4, end - at) - 1));
    at = end;
  }
  const length = headerBytes + bytes.length;
  return length > sparseBytesMax ? null : sparseHeader + String.fromCharCode(...bytes);
}

function zeroRun(length: number): readonly number[] {
  const rest = length - 1;
  return length <= 64 ? [rest] : [0x40 | (rest >> 8), rest & 255];
}

/** Returns the estimated number of different elements (Ertl, "New cardinality estimation algorithms"). */
export function estimate(registers: Uint8Array): number {
  const counts = new Array<number>(patternBits + 2).fill(0);
  for (let at = 0; at < registerCount; at += 1) {
    const register = registers[at] as number;
    counts[register] = (counts[register] ?? 0) + 1;
  }
  const countOf = (value: number) => counts[value] as number;
  let sum = registerCount * tau(1 - countOf(patternBits + 1) / registerCount);
  for (let value = patternBits; value >= 1; value -= 1) sum = (sum + countOf(value)) * 0.5;
  sum += registerCount * sigma(countOf(0) / registerCount);
  return Math.round((0.5 / Math.LN2) * registerCount * (registerCount / sum));
}

function sigma(share: number): number {
  if (share === 1) return Number.POSITIVE_INFINITY;
  let [power, factor, sum, before] = [share, 1, share, Number.NaN];
  while (sum !== before) {
    power *= power;
    before = sum;
    sum += power * factor;
    factor += factor;
  }
  return sum;
}

function tau(share: number): number {
  if (share === 0 || share === 1) return 0;
  let [root, factor, sum, before] = [share, 1, 1 - share, Number.NaN];
  while (sum !== before) {
    root = Math.sqrt(root);
    before = sum;
    factor *= 0.5;
    sum -= (1 - root) ** 2 * factor;
  }
  return sum / 3;
}

/** Hashes an element to a register index, and to the minimum value that this register must then hold. */
export function registerPlaceOf(element: ByteString): {
  readonly register: number;
  readonly value: number;
} {
  const [high, low] = murmurHash64(element);
  const pattern = high * 2 ** (32 - registerBits) + (low >>> registerBits);
  let value = 1;
  for (let rest = pattern; value <= patternBits && rest % 2 === 0; rest /= 2) value += 1;
  return { register: low & (registerCount - 1), value };
}
