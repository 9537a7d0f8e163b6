/**
 * Converts between text and its UTF-8 as a byte string. `escape` and `unescape` map bytes to and from the `%XX` of the
 * URI functions. TextEncoder would give an array, which browsers cannot turn into a byte string in one call.
 */

import type { ByteString } from './bytes.ts';

export function toUtf8(text: string): ByteString {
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
