/**
 * The byte layout of a packed record: key length, key, value length, value. packed-keys.ts indexes these records, and
 * snapshots store them in the same layout (machine/key-groups.ts).
 */

import {
  assert,
  type ByteArray,
  type ByteString,
  newByteArray,
  sliceOf,
} from '../../base/index.ts';
import { digestOf, keyTerm } from '../hashing/digest.ts';

/**
 * The longest key or value that is packed into a shared byte array, so that its LEB128 length is one byte. Reading such
 * a value copies it, which the client's memory limit allows for (node/server/client/pending-command.ts).
 */
export const packedCharsMax = 127;

/** One length byte for the key, and one for the value. */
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

/** Returns the keys of the records at the given byte offsets. For speed, it decodes all the keys as one string. */
export function keysAt(bytes: ByteArray, positions: readonly number[]): ByteString[] {
  const joined = newByteArray(positions.reduce((sum, at) => sum + (bytes[at] as number), 0));
  let end = 0;
  for (const at of positions) end = copyBytes(bytes, at + 1, bytes[at] as number, joined, end);
  const text = sliceOf(joined, 0, end);
  end = 0;
  return positions.map((at) => {
    const start = end;
    end += bytes[at] as number;
    return text.slice(start, end);
  });
}

export function valueAt(bytes: ByteArray, at: number): ByteString {
  const lengthAt = valueLengthAt(bytes, at);
  return sliceOf(bytes, lengthAt + 1, lengthAt + 1 + (bytes[lengthAt] as number));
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

/** Writes the value of the key-value record that starts at `at`. The record must have room for it. */
export function writeValue(bytes: ByteArray, at: number, value: ByteString): void {
  writeText(bytes, valueLengthAt(bytes, at), value);
}

/** Copies one record, and returns the position just after the copy in `to`. */
export function copyRecord(from: ByteArray, fromAt: number, to: ByteArray, toAt: number): number {
  return copyBytes(from, fromAt, recordBytesAt(from, fromAt), to, toAt);
}

/** Copies bytes, and returns their end in `to`. For a few bytes, a loop beats `subarray` plus `TypedArray.set`. */
function copyBytes(
  from: ByteArray,
  fromAt: number,
  length: number,
  to: ByteArray,
  toAt: number,
): number {
  for (let at = 0; at < length; at += 1) to[toAt + at] = from[fromAt + at] as number;
  return toAt + length;
}

/**
 * Returns the keys of consecutive records, as slices of `records`.
 * @throws {LetoError} LETO_ASSERTION when a record is malformed
 */
export function keysOfRecords(records: ByteString): ByteString[] {
  const keys: ByteString[] = [];
  for (let at = 0; at < records.length;) {
    const keyLength = records.charCodeAt(at);
    const valueLength = records.charCodeAt(at + 1 + keyLength);
    keys.push(records.slice(at + 1, at + 1 + keyLength));
    at += keyLength + valueLength + recordOverheadBytes;
    const isShort = Math.max(keyLength, valueLength) <= packedCharsMax;
    assert(isShort && at <= records.length, 'a record is malformed');
  }
  return keys;
}

/** Returns what the key-value pairs in `records` add to the store's checksum. `records` must be well-formed. */
export function digestOfRecords(records: ByteString): number {
  let digest = 0;
  for (let at = 0; at < records.length;) {
    const keyEnd = at + 1 + records.charCodeAt(at);
    const end = keyEnd + 1 + records.charCodeAt(keyEnd);
    const term = keyTerm(
      digestOf(records.slice(at + 1, keyEnd)),
      digestOf(records.slice(keyEnd + 1, end)),
    );
    digest = (digest + term) | 0;
    at = end;
  }
  return digest;
}

function valueLengthAt(bytes: ByteArray, at: number): number {
  return at + 1 + (bytes[at] as number);
}

function writeText(bytes: ByteArray, at: number, text: ByteString): void {
  const { length } = text;
  bytes[at] = length;
  for (let char = 0; char < length; char += 1) bytes[at + 1 + char] = text.charCodeAt(char);
}
