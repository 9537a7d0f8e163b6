/**
 * Converts between text and its UTF-8 as a byte string. `escape` and `unescape` map bytes to and from the `%XX` of the
 * URI functions. TextEncoder would give an array, which browsers cannot turn into a byte string in one call.
 */

import type { ByteString } from './bytes.ts';

const notAscii = /[\u0080-\uffff]/;
const continuationBytesMax = 3;

export function toUtf8(text: string): ByteString {
  if (!notAscii.test(text)) return text;
  return unescape(encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\ufffd')));
}

/** Decodes a byte string as UTF-8. Returns null if it is invalid. */
export function fromUtf8(bytes: ByteString): string | null {
  try {
    return decodeURIComponent(escape(bytes));
  } catch {
    return null;
  }
}

/** Returns at most `bytesMax` bytes from the start, and fewer if the cut would fall inside a UTF-8 character. */
export function utf8Start(bytes: ByteString, bytesMax: number): ByteString {
  let end = bytesMax;
  while (end > bytesMax - continuationBytesMax && (bytes.charCodeAt(end) & 0xc0) === 0x80) end -= 1;
  return bytes.slice(0, Math.max(0, end));
}
