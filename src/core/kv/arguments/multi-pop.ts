/** Parses the arguments of LMPOP and ZMPOP, which pop from the first non-empty key. */

import type { ByteString } from '../../base/index.js';
import { refuseCommand, refuseSyntax } from '../replies/refusal.js';
import { numberOf, readOptions } from './arguments.js';

interface MultiPop<End extends string> {
  readonly keys: readonly ByteString[];
  /** The end of the collection to pop from. */
  readonly end: End;
  readonly count: number;
}

export function readMultiPop<End extends string>(
  [keyCount, ...rest]: readonly ByteString[],
  ends: readonly End[],
): MultiPop<End> {
  const keys = positiveOf(keyCount, 'ERR numkeys should be greater than 0');
  if (keys >= rest.length) refuseSyntax();
  const end = ends.find((known) => known === rest[keys]?.toLowerCase()) ?? refuseSyntax();
  let count: number | null = null;
  readOptions(rest.slice(keys + 1), {
    count: (next) => {
      if (count !== null) refuseSyntax();
      count = positiveOf(next(), 'ERR count should be greater than 0');
    },
  });
  return { keys: rest.slice(0, keys), end, count: count ?? 1 };
}

function positiveOf(text: ByteString | undefined, error: string): number {
  const value = numberOf(text, error);
  return value > 0 ? value : refuseCommand(error);
}
