/** Helpers for the LEB128 numbers and length-prefixed strings in log entries and snapshots. */

import { assert, type ByteString, decodeNumber, encodeNumber } from '../../base/index.ts';

/**
 * Reads the fields of an encoded command in order, whether it is in one string or several.
 * @throws {LetoError} LETO_ASSERTION from any call, when the command is malformed
 */
export interface CommandReader {
  /** Reads a number in LEB128. */
  takeNumber(): number;
  /** Reads a length and then that many bytes. */
  takeBytes(): ByteString;
  /** Asserts that no bytes remain. Must be called after the last field is read. */
  checkEnd(): void;
}

/**
 * Decodes a LEB128 number, given its first byte. `rest.takeByte` supplies further bytes, or NaN at the end of input.
 * @throws {LetoError} LETO_ASSERTION when the number is truncated or too large
 */
export function readNumber(first: number, rest: { takeByte(): number }): number {
  const value = decodeNumber(first, () => rest.takeByte());
  assert(isEncodable(value), 'a command holds a number that is incomplete or too large');
  return value;
}

export function encodeBytes(bytes: ByteString): ByteString {
  return encodeNumber(bytes.length) + bytes;
}

/** Returns whether a number survives a round trip through `encodeNumber` and a reader. */
export function isEncodable(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
