/** How XADD and XTRIM remove the oldest entries of a stream. */

import type { ByteString } from '../../../base/index.js';
import { type Args, integerOf, numberOf } from '../../arguments/arguments.js';
import { refuseCommand } from '../../replies/refusal.js';
import type { Stream } from '../../values/stream.js';
import { readId } from '../../values/stream-id.js';

/** As in Redis, approximate (`~`) trimming removes stream entries only in whole groups of this size. */
const groupSize = 100;
const groupsMax = 100;

export interface Trimming {
  readonly kind: 'maxlen' | 'minid';
  /** The maximum length to keep (MAXLEN), or the lowest ID to keep (MINID). */
  readonly bound: bigint;
  readonly isApproximate: boolean;
  /** The maximum number of entries to remove; 0 means no limit. */
  readonly limit: number;
}

/** Parses MAXLEN, MINID and LIMIT, which may be mixed with other options. */
export class TrimmingReader {
  #trimming: Omit<Trimming, 'limit'> | null = null;
  #limit: number | null = null;

  /** Parses MAXLEN, MINID or LIMIT at `words[at]`. Returns the number of words consumed, or 0 for any other word. */
  take(words: Args, at: number): number {
    const word = words[at]?.toLowerCase();
    const next = words[at + 1];
    if (next === undefined) return 0;
    if (word === 'limit') {
      this.#limit = numberOf(next);
      if (this.#limit < 0) refuseCommand('ERR The LIMIT argument must be >= 0.');
      return 2;
    }
    if (word !== 'maxlen' && word !== 'minid') return 0;
    if (this.#trimming)
      refuseCommand(
        'ERR syntax error, MAXLEN and MINID options at the same time are not compatible',
      );
    const hasSign = (next === '~' || next === '=') && at + 2 < words.length;
    const bound = hasSign ? words[at + 2] : next;
    this.#trimming = {
      kind: word,
      bound: word === 'maxlen' ? lengthOf(bound) : readId(bound),
      isApproximate: hasSign && next === '~',
    };
    return hasSign ? 3 : 2;
  }

  finish(): Trimming | null {
    const [trimming, limit] = [this.#trimming, this.#limit];
    if (!trimming) {
      if (limit)
        refuseCommand(
          'ERR syntax error, LIMIT cannot be used without specifying a trimming strategy',
        );
      return null;
    }
    if (limit !== null && !trimming.isApproximate)
      refuseCommand('ERR syntax error, LIMIT cannot be used without the special ~ option');
    return { ...trimming, limit: limit ?? (trimming.isApproximate ? groupSize * groupsMax : 0) };
  }
}

function lengthOf(text: ByteString | undefined): bigint {
  const length = integerOf(text);
  return length < 0n ? refuseCommand('ERR The MAXLEN argument must be >= 0.') : length;
}

/** Returns the number of entries that `trim` will remove. */
export function surplusIn(stream: Stream, { kind, bound, isApproximate, limit }: Trimming): number {
  const surplus = kind === 'minid' ? stream.countBefore(bound) : stream.size - Number(bound);
  const allowed = Math.min(surplus, limit || surplus);
  // Approximate trimming rounds down to a multiple of `groupSize`, unless it empties the stream.
  const isWhole = !isApproximate || allowed === stream.size;
  const count = isWhole ? allowed : Math.floor(allowed / groupSize) * groupSize;
  return Math.max(0, count);
}

export function trim(stream: Stream, trimming: Trimming): number {
  const count = surplusIn(stream, trimming);
  stream.removeFirst(count);
  return count;
}
