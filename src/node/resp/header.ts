/** Reads the headers of RESP values, such as `*3` and `$64`. For whole lines see lines.ts. */

import { carriageReturn, findLineBreak, invalid, lineFeed } from './lines.ts';

/** Returned for any negative number in a header; callers treat all negative numbers alike. */
export const negative = -4;

const zero = 48;
const plainDigitsMax = 8;
const strictIntegerPattern = /^(0|-?[1-9][0-9]{0,18})$/;

/** Parses RESP headers such as `*3` and `$64`. Like Redis, it rejects a plus sign and leading zeros. */
export class HeaderReader {
  /** The buffer offset just past the last RESP header read, such as `$64`, and its CR LF. */
  end = 0;

  /**
   * Returns the number in the header at `start`, or one of `negative`, `incomplete`, `tooLong` and
   * `invalid`.
   */
  read(bytes: Buffer, start: number): number {
    const first = start + 1;
    const stop = Math.min(bytes.length - 1, first + plainDigitsMax);
    let number = 0;
    let at = first;
    for (; at < stop; at += 1) {
      const digit = (bytes[at] as number) - zero;
      if (digit < 0 || digit > 9) break;
      number = number * 10 + digit;
    }
    const isPlain = at === first + 1 || (at > first && bytes[first] !== zero);
    if (!isPlain || bytes[at] !== carriageReturn || bytes[at + 1] !== lineFeed) {
      return this.#readSlow(bytes, start);
    }
    this.end = at + 2;
    return number;
  }

  /** Parses a RESP header that the fast path in `read` cannot: incomplete, long, negative or malformed. */
  #readSlow(bytes: Buffer, start: number): number {
    const lineBreak = findLineBreak(bytes, start);
    if (lineBreak < 0) return lineBreak;
    this.end = lineBreak + 2;
    const text = bytes.toString('latin1', start + 1, lineBreak);
    if (!strictIntegerPattern.test(text)) return invalid;
    return text.startsWith('-') ? negative : Number(text);
  }
}
