/**
 * HyperLogLog registers, which estimate the number of distinct elements. They are stored in a string in Redis's format:
 * dense (6 bits per register) or sparse (run-length encoded).
 */

import { type ByteString, newByteArray, sliceOf } from '../../../base/index.ts';
import { murmurHash64 } from './murmur-hash.ts';

const registerBits = 14;
export const registerCount = 2 ** registerBits;
/** How many bits of an element's 64-bit hash remain after the register index. They set the register's value. */
export const patternBits = 64 - registerBits;

const magic = 'HYLL';
export const encodingAt = magic.length;
/** The header ends with a cached estimate of 8 bytes, the lowest first. Its highest bit says that it is stale. */
const cacheAt = 8;
export const headerBytes = 16;
export const staleFlag = 0x80;
export const denseBytes = headerBytes + (registerCount * 6) / 8;
/** No valid HyperLogLog is longer, because each run of the sparse encoding takes at most two bytes. */
export const validBytesMax = headerBytes + 2 * registerCount;
const noCachedCount = '\0\0\0\0\0\0\0\u0080';
const denseHeader = `${magic}\u0000\0\0\0${noCachedCount}`;
const sparseHeader = `${magic}\u0001\0\0\0${noCachedCount}`;
export const emptyHyperLogLog = sparseHeader + String.fromCharCode(...runOf(0, registerCount));

/** The sparse encoding is converted to dense when its size or a register exceeds these limits. */
export const sparseBytesMax = 3000;
export const sparseRegisterMax = 32;
/** The longest run of registers that are not zero. */
export const valueRunMax = 4;

/** Returns whether a string looks like a HyperLogLog. Its registers may be damaged nevertheless. */
export function isHyperLogLog(text: ByteString): boolean {
  if (!text.startsWith(magic) || text.length < headerBytes) return false;
  const encoding = text.charCodeAt(encodingAt);
  return encoding === 1 || (encoding === 0 && text.length === denseBytes);
}

export function isDense(text: ByteString): boolean {
  return text.charCodeAt(encodingAt) === 0;
}

/** Returns the estimate in the header, or null if it is stale. Only a value that was counted on Redis has one. */
export function cachedEstimateOf(text: ByteString): bigint | null {
  if (text.charCodeAt(headerBytes - 1) & staleFlag) return null;
  let cached = 0n;
  for (let at = headerBytes - 1; at >= cacheAt; at -= 1)
    cached = (cached << 8n) | BigInt(text.charCodeAt(at));
  return cached;
}

/** A run of the sparse encoding is one byte, or two for a long run of zeros. These functions take its first byte. */
export function bytesOfRun(first: number): number {
  return first >> 6 === 1 ? 2 : 1;
}

export function valueOfRun(first: number): number {
  return first >= 0x80 ? ((first >> 2) & 31) + 1 : 0;
}

export function lengthOfRun(first: number, second: number): number {
  if (first >= 0x80) return (first & 3) + 1;
  return (first >= 0x40 ? ((first & 63) << 8) | second : first) + 1;
}

/** Returns the bytes of a run of `length` registers, which may be none. */
export function runOf(value: number, length: number): readonly number[] {
  const rest = length - 1;
  if (length === 0) return [];
  if (value > 0) return [0x80 | ((value - 1) << 2) | rest];
  return length <= 64 ? [rest] : [0x40 | (rest >> 8), rest & 255];
}

/** Raises `registers`, which have one byte each, to those of a HyperLogLog. Returns false if that is corrupt. */
export function mergeInto(registers: Uint8Array, text: ByteString): boolean {
  if (!isDense(text)) return mergeSparseInto(registers, text);
  for (let at = 0, byte = headerBytes; at < registerCount; at += 4, byte += 3) {
    const bits =
      text.charCodeAt(byte) | (text.charCodeAt(byte + 1) << 8) | (text.charCodeAt(byte + 2) << 16);
    for (let each = 0; each < 4; each += 1) raise(registers, at + each, (bits >> (6 * each)) & 63);
  }
  return true;
}

function mergeSparseInto(registers: Uint8Array, text: ByteString): boolean {
  let register = 0;
  for (let at = headerBytes; at < text.length;) {
    const first = text.charCodeAt(at);
    at += bytesOfRun(first);
    const end = register + lengthOfRun(first, at <= text.length ? text.charCodeAt(at - 1) : 0);
    if (end > registerCount) return false;
    const value = valueOfRun(first);
    for (; value > 0 && register < end; register += 1) raise(registers, register, value);
    register = end;
  }
  return register === registerCount;
}

/** Has no branch, because the processor could not predict it. */
function raise(registers: Uint8Array, at: number, value: number): void {
  const excess = (registers[at] as number) - value;
  registers[at] = value + (excess & ~(excess >> 31));
}

/** Writes the registers in the dense encoding after the header in `bytes`. */
export function writeDense(bytes: Uint8Array, registers: Uint8Array): void {
  for (let at = 0, byte = headerBytes; at < registerCount; at += 4, byte += 3) {
    let bits = 0;
    for (let each = 0; each < 4; each += 1) bits |= (registers[at + each] as number) << (6 * each);
    bytes[byte] = bits;
    bytes[byte + 1] = bits >> 8;
    bytes[byte + 2] = bits >> 16;
  }
}

/**
 * Encodes the registers from scratch: as sparse if they fit and `mustBeDense` is false, and as dense otherwise. The
 * bytes may differ from those that Redis gets by editing, so only the rule sets before `chunksLongStrings` do this.
 */
export function encodeRegisters(registers: Uint8Array, mustBeDense: boolean): ByteString {
  return (mustBeDense ? null : encodeSparse(registers)) ?? encodeDense(registers);
}

function encodeDense(registers: Uint8Array): ByteString {
  const bytes = newByteArray(denseBytes);
  writeDense(bytes, registers);
  return denseHeader + sliceOf(bytes, headerBytes, denseBytes);
}

function encodeSparse(registers: Uint8Array): ByteString | null {
  const bytes: number[] = [];
  for (let at = 0; at < registerCount;) {
    const value = registers[at] as number;
    let end = at + 1;
    while (end < registerCount && registers[end] === value) end += 1;
    if (value > sparseRegisterMax || bytes.length > sparseBytesMax) return null;
    const runMax = value === 0 ? registerCount : valueRunMax;
    for (; at < end; at += runMax) bytes.push(...runOf(value, Math.min(runMax, end - at)));
    at = end;
  }
  const length = headerBytes + bytes.length;
  return length > sparseBytesMax ? null : sparseHeader + String.fromCharCode(...bytes);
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
