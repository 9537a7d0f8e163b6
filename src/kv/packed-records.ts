/**
 * A short key and its short value as bytes in a row: the length of the key, the key, the length of the value, the
 * value. packed-keys.ts finds such records. A snapshot holds them in the same form (key-groups.ts).
 */

import { assert, type ByteArray, type ByteString, sliceOf } from '../base/index.js';

/**
 * The longest key and the longest value of a record. Their lengths take one byte in LEB128. A reply holds a copy of
 * such a value, which takes no more memory than its request does.
 */
export const packedCharsMax = 127;

/** The two lengths. */
export const recordOverheadBytes = 2;

export function recordBytesFor(key: ByteString, value: ByteString): number {
  return key.length + value.length + recordOverheadBytes;
}

export function recordBytesAt(bytes: ByteArray, at: number): number {
  const lengthAt = valueLengthAt(bytes, at);
  return lengthAt + 1 + (bytes[lengthAt] as number) - at;
}

export function hasKeyAt(bytes: ByteArray, at: number, key: ByteString): boolean {
  if (bytes[at] !== key.length) return false;
  for (let char = 0; char < key.length; char += 1)
    if (bytes[at + 1 + char] !== key.charCodeAt(char)) return false;
  return true;
}

export function keyAt(bytes: ByteArray, at: number): ByteString {
  return readText(bytes, at);
}

export function valueAt(bytes: ByteArray, at: number): ByteString {
  return readText(bytes, valueLengthAt(bytes, at));
}

export function writeRecord(
  bytes: ByteArray,
  at: number,
  key: ByteString,
  value: ByteString,
): void {
  writeText(bytes, at, key);
  writeValue(bytes, at, value);
}

/** The record must have room for the value. */
export function writeValue(bytes: ByteArray, at: number, value: ByteString): void {
  writeText(bytes, valueLengthAt(bytes, at), value);
}

/** Returns the end of the copy. A loop is faster than `set` for so few bytes, since it needs no view of them. */
export function copyRecord(from: ByteArray, fromAt: number, to: ByteArray, toAt: number): number {
  const length = recordBytesAt(from, fromAt);
  for (let at = 0; at < length; at += 1) to[toAt + at] = from[fromAt + at] as number;
  return toAt + length;
}

/**
 * Returns the keys of records in a row, as views of them.
 * @throws {LetoError} LETO_ASSERTION when they are malformed
 */
export function keysOfRecords(records: ByteString): ByteString[] {
  const keys: ByteString[] = [];
  for (let at = 0; at < records.length; ) {
    const keyLength = records.charCodeAt(at);
    const valueLength = records.charCodeAt(at + 1 + keyLength);
    keys.push(records.slice(at + 1, at + 1 + keyLength));
    at += keyLength + valueLength + recordOverheadBytes;
    const isShort = Math.max(keyLength, valueLength) <= packedCharsMax;
    assert(isShort && at <= records.length, 'a record is malformed');
  }
  return keys;
}

function valueLengthAt(bytes: ByteArray, at: number): number {
  return at + 1 + (bytes[at] as number);
}

function readText(bytes: ByteArray, at: number): ByteString {
  return sliceOf(bytes, at + 1, at + 1 + (bytes[at] as number));
}

function writeText(bytes: ByteArray, at: number, text: ByteString): void {
  const { length } = text;
  bytes[at] = length;
  for (let char = 0; char < length; char += 1) bytes[at + 1 + char] = text.charCodeAt(char);
}
