/**
 * Values so large that the cluster splits them over several log entries. To save memory, the history records only a
 * short name, such as `v17*600000`; clients send and compare the full bytes.
 */

import { type ByteString, crc32cOfString } from '../../core/base/index.ts';

/** Values of at least this size are recorded in the operation history as a placeholder, such as `v17*600000`. */
const largeBytesMin = 64 * 1024;
const shownBytesMax = 40;
const shortNamePattern = /^v\d+\*(\d+)$/;
/** Each block of a large value starts with the value's name and the block number, so mixed-up parts are detected. */
const blockBytes = 1024;

/** Returns the placeholder, such as `v17*600000`, that stands for a large value in the recorded history. */
export function nameLargeValue(value: ByteString, bytes: number): ByteString {
  return `${value}*${bytes}`;
}

/** Expands the short name of a large value to its full bytes. Other values are returned unchanged. */
export function toSentValue(value: ByteString): ByteString {
  const [, bytes] = shortNamePattern.exec(value) ?? [];
  if (bytes === undefined) return value;
  const blocks = Array.from({ length: Math.ceil(Number(bytes) / blockBytes) }, (_, at) =>
    `${value} ${at} `.padEnd(blockBytes, '.'),
  );
  return blocks.join('').slice(0, Number(bytes));
}

/** Converts a large value back to its placeholder, such as `v17*600000`. A corrupt value will match no write. */
export function toShortValue(bytes: ByteString): ByteString {
  if (bytes.length < largeBytesMin) return bytes;
  const name = bytes.slice(0, Math.max(0, bytes.indexOf(' ')));
  if (shortNamePattern.test(name) && toSentValue(name) === bytes) return name;
  return `${bytes.slice(0, shownBytesMax)}... (${bytes.length} bytes, checksum ${crc32cOfString(bytes)})`;
}
