/**
 * The cost of long ropes. V8 concatenates strings without copying them, as a rope, and flattens the whole rope into one
 * block when any byte of it is first read. That copy cannot be sliced, so a node announces it as a long turn.
 *
 * The copy may happen when the last piece of a request has arrived, before the value goes into a reply or a snapshot,
 * and before the first command that reads the bytes of the stored value. It would be simpler to flatten every string
 * when it is stored, but then SET would copy a long value on every node, whether or not anything reads it.
 */

import type { ByteString } from '../../base/index.ts';

/** A copy of at least this many bytes is announced. Its estimate just exceeds the default of `estimatedUsMax`. */
export const longCopyBytesMin = 8 * 1024 * 1024 + 256;

/** Page faults dominate a copy into new memory. This is the speed of a virtual machine that must fetch the pages. */
const copiedBytesPerUs = 256;

/** Estimates how many microseconds a long copy takes. Returns 0 for a copy that needs no announcement. */
export function longCopyUs(bytes: number): number {
  return bytes < longCopyBytesMin ? 0 : Math.floor(bytes / copiedBytesPerUs);
}

/** Flattens a rope in place, so that later reads of it copy nothing. Costs nothing if `text` is flat. */
export function flatten(text: ByteString): void {
  // An optimizing compiler may drop a `charCodeAt` whose result is unused, but not the run of a regular expression.
  anyStart.test(text);
  // V8 keeps the subject of the latest match alive.
  anyStart.test('');
}

const anyStart = /^/;
