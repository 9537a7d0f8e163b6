/**
 * Detects the encoding of a text file and decodes it. Used both in Node and in the browser; file reading is in
 * src/node/platform.
 */

/** src/core avoids platform APIs, but TextDecoder exists in both Node and browsers, and has no side effects. */
declare const TextDecoder: new (
  encoding: 'utf-8' | 'utf-16le',
  options: { readonly ignoreBOM: true },
) => { decode(bytes: Uint8Array): string };

export type TextEncoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** A file's encoding and format, as detected from its first bytes. */
interface TextForm {
  readonly encoding: TextEncoding;
  /** Why the file is not plain text, completing the sentence "<file> ...". Null when it is. */
  readonly problem: string | null;
}

/** How much of the start of a file `textFormOf` examines. */
export const textHeadBytes = 8192;

/** Magic numbers of formats that users supply by mistake instead of plain text, each with its error message. */
const otherFormats: readonly (readonly [start: string, problem: string])[] = [
  ['{\\rtf', 'is rich text (RTF); save it as plain text (in TextEdit: Format > Make Plain Text)'],
  ['PK\x03\x04', 'is a ZIP archive or a word processor document; give a plain text file'],
  ['\x1f\u2039', 'is compressed with gzip; unpack it first'],
];
const binaryProblem = 'is a binary file, or mixes encodings; give a plain text file in UTF-8';

export function textFormOf(bytes: Uint8Array): TextForm {
  const head = bytes.subarray(0, textHeadBytes);
  const encoding = encodingOf(head);
  const text = decodeAs(head, encoding);
  const [, problem = isBinary(text) ? binaryProblem : null] =
    otherFormats.find(([start]) => text.startsWith(start)) ?? [];
  return { encoding, problem };
}

/** Guesses whether a file is binary. A stray NUL is not enough, and neither are terminal escape codes. */
function isBinary(text: string): boolean {
  if (!text.includes('\0')) return false;
  const controlCount = text.match(/[^\P{Cc}\s]/gu)?.length ?? 0;
  return controlCount > Math.max(2, text.length / 100);
}

/**
 * For a file whose bytes must not change: says how git or an editor changed it, and what to do. `lineEnd` is what its
 * first line was written with. Null if the start of the file shows no such change.
 */
export function describeConversion(head: Uint8Array, lineEnd: '\n' | '\r\n'): string | null {
  const [foundEnd = lineEnd] = /\r*\n|\r/.exec(decodeLines(head)) ?? [];
  if (encodingOf(head) !== 'utf-8') return `it was saved as UTF-16; ${conversionAdvice}`;
  if (foundEnd !== lineEnd) return `git or an editor changed its line ends; ${conversionAdvice}`;
  return head[0] === 0xef ? `an editor added a byte order mark; ${conversionAdvice}` : null;
}

const conversionAdvice = 'use the original, and mark it as binary in .gitattributes';

/** The advice for a file whose bytes must not change, if its damage may come from line ends after the first. */
export const lineEndAdvice = `if git or an editor changed its line ends, ${conversionAdvice}`;

/** Returns the text of a whole file, without a byte order mark and with `\n` at the end of lines. */
export function decodeText(bytes: Uint8Array): string {
  const text = decodeAs(bytes, encodingOf(bytes.subarray(0, textHeadBytes)));
  return text.replace(/\r\r\n|\r\n?/g, '\n');
}

/**
 * Decodes whole lines of a file. Byte order marks are dropped from the start of every line, because joined files have
 * several. A line that is not valid UTF-8 is read as Windows-1252.
 */
export function decodeAs(bytes: Uint8Array, encoding: TextEncoding): string {
  const text = encoding === 'utf-8' ? decodeLines(bytes) : decodeUtf16(bytes, encoding);
  return text.replace(/^\ufeff+/gm, '');
}

/** Detects the encoding from the BOM or, failing that, from the zero bytes of ASCII characters in UTF-16. */
function encodingOf(head: Uint8Array): TextEncoding {
  if (head[0] === 0xff && head[1] === 0xfe) return 'utf-16le';
  if (head[0] === 0xfe && head[1] === 0xff) return 'utf-16be';
  const isMostlyZero = (side: number) =>
    head.filter((byte, at) => byte === 0 && at % 2 === side).length > head.length / 4;
  const [isEvenZero, isOddZero] = [isMostlyZero(0), isMostlyZero(1)];
  if (head.length % 2 === 1 || isEvenZero === isOddZero) return 'utf-8';
  return isOddZero ? 'utf-16le' : 'utf-16be';
}

function decodeUtf16(bytes: Uint8Array, encoding: TextEncoding): string {
  const ordered = encoding === 'utf-16le' ? bytes : bytes.map((_, at) => bytes[at ^ 1] ?? 0);
  return new TextDecoder('utf-16le', { ignoreBOM: true }).decode(ordered);
}

const lineFeed = 0x0a;
const replacement = '\ufffd';

function decodeLines(bytes: Uint8Array): string {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  const whole = decoder.decode(bytes);
  if (!whole.includes(replacement)) return whole;
  const lines: string[] = [];
  for (let start = 0; start < bytes.length;) {
    const end = bytes.indexOf(lineFeed, start) + 1 || bytes.length;
    const line = bytes.subarray(start, end);
    const text = decoder.decode(line);
    const isValid = !text.includes(replacement) || holdsReplacement(line);
    lines.push(isValid ? text : decodeWindows1252(line));
    start = end;
  }
  return lines.join('');
}

/** True when U+FFFD is really in the bytes, and was not put there by the decoder. */
function holdsReplacement(bytes: Uint8Array): boolean {
  return bytes.some(
    (byte, at) => byte === 0xef && bytes[at + 1] === 0xbf && bytes[at + 2] === 0xbd,
  );
}

/** The Windows-1252 characters for bytes 0x80 to 0x9F. Some Node versions wrongly decode these bytes as Latin-1. */
const windows1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

function decodeWindows1252(bytes: Uint8Array): string {
  const units = new Uint8Array(2 * bytes.length);
  for (const [at, byte] of bytes.entries()) {
    const code = byte >= 0x80 && byte < 0xa0 ? windows1252.charCodeAt(byte - 0x80) : byte;
    units[2 * at] = code;
    units[2 * at + 1] = code >> 8;
  }
  return decodeUtf16(units, 'utf-16le');
}
