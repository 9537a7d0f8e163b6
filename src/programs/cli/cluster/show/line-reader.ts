/** Reads a file line by line, synchronously and in chunks. */

import { readSync } from 'node:fs';
import { decodeAs, type TextEncoding } from '../../../../core/base/index.ts';
import {
  isCompleteLine,
  recordingLimits,
  type TextLine,
} from '../../../../engines/recording/index.ts';
import { encodeAs } from '../../../../node/platform/index.ts';

const chunkBytes = 256 * 1024;

interface LineFile {
  readonly descriptor: number;
  readonly encoding: TextEncoding;
  readonly lineEnd: '\n' | '\r';
}

/** Yields the lines between two byte offsets. Yields null and stops if a line is too long. */
export function* readLines(
  { descriptor, encoding, lineEnd }: LineFile,
  from: number,
  to: number,
): Generator<TextLine | null, void> {
  const mark = encodeAs(lineEnd, encoding);
  let rest = Buffer.alloc(0);
  let offset = from;
  for (let at = from; at < to;) {
    const chunk = Buffer.alloc(Math.min(chunkBytes, to - at));
    const count = readSync(descriptor, chunk, 0, chunk.length, at);
    if (count === 0) break;
    at += count;
    rest = Buffer.concat([rest, chunk.subarray(0, count)]);
    let begin = 0;
    for (let end = rest.indexOf(mark); end >= 0; end = rest.indexOf(mark, end + 1)) {
      // Skip unaligned matches: in UTF-16, the bytes of two adjacent characters can look like a line end.
      if (end % mark.length !== 0) continue;
      const text = decodeAs(rest.subarray(begin, end), encoding);
      yield { text, offset: offset + begin, end: offset + end + mark.length };
      begin = end + mark.length;
    }
    rest = rest.subarray(begin);
    offset += begin;
    if (rest.length > recordingLimits.lineLengthMax * mark.length) {
      yield null;
      return;
    }
  }
  const text = decodeAs(rest, encoding);
  if (isCompleteLine(text)) yield { text, offset, end: offset + rest.length };
}
