/** Prepares text from a user, a file or a client for people to read: short, and without control characters. */

import { type ByteString, printable } from './bytes.ts';
import { fromUtf8, utf8Start } from './utf8.ts';

/** Words (such as paths) and messages longer than these limits are shortened for display. */
export const shownLimits = { wordLengthMax: 300, messageLengthMax: 2000 } as const;

const cutMark = '...';
const cutWordLength = 80;
const cutMessageLength = 600;

/**
 * Returns the text whole if it has at most `lengthMax` characters, and otherwise its start and its end around "...".
 * @example shortened('abcdefghijkl', 9); // 'abc...jkl'
 */
export function shortened(text: string, lengthMax = cutWordLength): string {
  if (text.length <= lengthMax) return text;
  const kept = Math.max(0, lengthMax - cutMark.length);
  // Avoid splitting a surrogate pair at either cut.
  const start = text.slice(0, Math.ceil(kept / 2)).replace(/[\ud800-\udbff]$/, '');
  const end = text.slice(text.length - Math.floor(kept / 2)).replace(/^[\udc00-\udfff]/, '');
  return start + cutMark + end;
}

/**
 * Shortens overlong words in a message, and then the whole message if it is still too long. Text is cut from the
 * middle, because the start and end say what is wrong and what to do.
 */
export function shortMessage(message: string): string {
  const { wordLengthMax, messageLengthMax } = shownLimits;
  if (message.length <= wordLengthMax) return message;
  const text = message.replace(/\S+/g, (word) =>
    word.length > wordLengthMax ? shortened(word) : word,
  );
  return text.length > messageLengthMax ? shortened(text, cutMessageLength) : text;
}

/**
 * Matches the characters that are unsafe to display: ASCII and C1 controls, line and paragraph separators, and bidi
 * embeddings, overrides and isolates. The direction marks are allowed: Arabic and Hebrew text needs them, and they act
 * like any letter of those scripts.
 */
const controls = /[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;

/** Replaces each control character with a space, which preserves the length for layout. */
export function withoutControls(text: string): string {
  return text.replace(controls, ' ');
}

/**
 * Returns text in which each control character is spelled out, as `\x1b` or `\u202e`, so that it cannot command a
 * terminal or reorder what a reader sees. The characters of `kept`, such as a line break, stay as they are.
 */
export function withVisibleControls(text: string, kept = ''): string {
  return text.replace(controls, (char) => {
    if (kept.includes(char)) return char;
    const code = char.charCodeAt(0);
    return code > 0xff ? unicodeEscape(char) : `\\x${code.toString(16).padStart(2, '0')}`;
  });
}

/**
 * Returns a key or a value as text: valid UTF-8 as it was typed, and otherwise as `printable` does. A control character
 * becomes a dot, and what follows the first `bytesMax` bytes becomes "...".
 */
export function shownBytes(bytes: ByteString, bytesMax: number): string {
  const start = utf8Start(bytes, bytesMax);
  // Decoding is slow, and most keys and values are ASCII.
  const text = /[\x80-\xff]/.test(bytes.slice(0, bytesMax)) ? fromUtf8(start) : null;
  if (text === null) return printable(bytes, bytesMax);
  return text.replace(controls, '.') + (start.length < bytes.length ? cutMark : '');
}

/** Escapes the control characters that `JSON.stringify` leaves raw. The parsed value is unchanged. */
export function withEscapedControls(json: string): string {
  return json.replace(controls, (char) => (char < ' ' ? char : unicodeEscape(char)));
}

function unicodeEscape(char: string): string {
  return `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
}
