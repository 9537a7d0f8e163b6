/** Turns the bytes of a text file into text, in Node and in the browser. Files are read in src/node/platform. */

import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js';

/** Why `decodeText` returned null. It completes the sentence "<file> ...". */
export const notTextProblem = 'is not plain text in UTF-8; save it as UTF-8';

/** The advice for a file whose bytes must not change, and that looks damaged. */
export const conversionAdvice =
  'if git, a shell or an editor converted it, use the original, and mark it as binary in .gitattributes';

/** Returns the encoding that the byte order mark names. Without one, it is UTF-8. */
export function encodingOf(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  return getBOMEncoding(bytes) ?? 'utf-8';
}

/**
 * Returns the text of a file, with `\n` at the end of lines. Null if the bytes are invalid, or hold a NUL, as UTF-16
 * without a byte order mark does. With `mayBeCut`, the file may be as a crash leaves it: it may end inside a character,
 * and hold zeros, which its parser can report with their line.
 */
export function decodeText(bytes: Uint8Array, { mayBeCut = false } = {}): string | null {
  const encoding = encodingOf(bytes);
  const decoder = new TextDecoder(encoding, { fatal: true });
  const mayEndInZeros = mayBeCut && encoding === 'utf-8';
  const end = mayEndInZeros ? bytes.findLastIndex((byte) => byte !== 0) + 1 : bytes.length;
  try {
    const text = decoder.decode(bytes.subarray(0, end), { stream: mayBeCut });
    if (!mayBeCut && text.includes('\0')) return null;
    // Files that were joined have a byte order mark each.
    return text.replace(/\r\r\n|\r\n?/g, '\n').replace(/^\ufeff+/gm, '');
  } catch {
    return null;
  }
}
