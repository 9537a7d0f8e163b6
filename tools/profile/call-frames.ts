/** Maps the functions in V8's profiles to their source locations. */

import { dirname, isAbsolute, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { sourceMapOf } from '../source-places.ts';

/** A call frame as V8 reports it. Lines and columns are zero-based. */
export interface CallFrame {
  readonly functionName: string;
  readonly url: string;
  readonly lineNumber: number;
  readonly columnNumber: number;
}

const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * Returns the file and line, such as `src/core/raft/log.ts:12`, or an empty string for native code.
 */
export function placeOf({ url, lineNumber, columnNumber }: CallFrame): string {
  const isFile = url.startsWith('file:');
  // V8 names an ES module by its URL, and a CommonJS module by its path.
  if (!isFile && !isAbsolute(url)) return url;
  const file = isFile ? fileURLToPath(url) : url;
  const place = sourceMapOf(file)?.findEntry(lineNumber, columnNumber);
  const source = place && 'originalSource' in place ? place.originalSource : null;
  const path = relative(root, source ? join(dirname(file), source) : file);
  const line = source && place && 'originalLine' in place ? place.originalLine : lineNumber;
  return `${path}:${line + 1}`;
}

/** Returns the part of the program to which a function belongs, such as `src/core/raft`. */
export function partOf(frame: CallFrame): string {
  if (frame.functionName === '(garbage collector)') return 'garbage collector';
  const place = placeOf(frame);
  if (place === '') return 'native code';
  if (place.startsWith('node:')) return "Node's modules";
  if (place.startsWith('test/')) return 'the profile itself';
  return /(?:src\/\w+|node_modules)\/[\w-]+/.exec(place)?.[0] ?? place;
}
