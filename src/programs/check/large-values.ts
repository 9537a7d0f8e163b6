/**
 * Values so large that the cluster cuts them into several log entries. A history holds their short
 * names, such as `v17*600000`, because it stays in memory; clients send and compare all the bytes.
 */

import { type ByteString, crc32cOfString } from '../../core/base/index.js';

/** Smaller values stand in a history as they are. */
const largeBytesMin = 64 * 1024;
const shownBytesMax = 40;
const shortNamePattern = /^v\d+\*(\d+)$/;
/** Each block tells its value and its position, so parts that are mixed up make another value. */
const blockBytes = 1024;

/** Returns the short name of a value of `bytes` bytes. */
export function nameLargeValue(value: ByteString, bytes: number): ByteString {
  return `${value}*${bytes}`;
}

/** Returns the bytes to send for a value of a history. */
export function toSentValue(value: ByteString): ByteString {
  const [, bytes] = shortNamePattern.exec(value) ?? [];
  if (bytes === undefined) return value;
  const blocks = Array.from({ length: Math.ceil(Number(bytes) / blockBytes) }, (_, at) =>
    `${value} ${at} `.padEnd(blockBytes, '.'),
  );
  return blocks.join('').slice(0, Number(bytes));
}

/** Returns how a history shows a value that was read. A damaged one is unlike all written ones. */
export function toShortValue(bytes: ByteString): ByteString {
  if (bytes.length < largeBytesMin) return bytes;
  const name = bytes.slice(0, Math.max(0, bytes.indexOf(' ')));
  if (shortNamePattern.test(name) && toSentValue(name) === bytes) return name;
  return `${bytes.slice(0, shownBytesMax)}... (${bytes.length} bytes, checksum ${crc32cOfString(bytes)})`;
}
