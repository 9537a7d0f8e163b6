/** Reads a file in UTF-8 line by line, synchronously and in chunks. */

import { readSync } from 'node:fs';
import {
  isCompleteLine,
  recordingLimits,
  type TextLine,
} from '../../../../engines/recording/index.ts';

const chunkBytes = 256 * 1024;

/** Yields the lines between two byte offsets. Yields null and stops if a line is too long. */
export function* readLines(
  descriptor: number,
  decode: (bytes: Uint8Array) => string,
  from: number,
  to: number,
): Generator<TextLine | null, void> {
  let rest = Buffer.alloc(0);
  let offset = from;
  for (let at = from; at < to;) {
    const chunk = Buffer.alloc(Math.min(chunkBytes, to - at));
    const count = readSync(descriptor, chunk, 0, chunk.length, at);
    if (count === 0) break;
    at += count;
    rest = Buffer.concat([rest, chunk.subarray(0, count)]);
    for (let end = rest.indexOf('\n') + 1; end > 0; end = rest.indexOf('\n') + 1) {
      yield { text: decode(rest.subarray(0, end)).trimEnd(), offset, end: offset + end };
      rest = rest.subarray(end);
      offset += end;
    }
    if (rest.length > recordingLimits.lineLengthMax) {
      yield null;
      return;
    }
  }
  const text = decode(rest);
  if (isCompleteLine(text)) yield { text, offset, end: offset + rest.length };
}
