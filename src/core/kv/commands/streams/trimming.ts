/** How XADD and XTRIM remove the oldest entries of a stream. */

import type { ByteString } from '../../../base/index.ts';
import { type Args, integerOf, numberOf } from '../../arguments/arguments.ts';
import { refuseCommand } from '../../replies/refusal.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Stream } from '../../values/stream.ts';
import { idMax, readId } from '../../values/stream-id.ts';
import { nodeEntriesMax } from '../../values/stream-node.ts';

/** How many entries trimming with `~` removes at most, unless LIMIT says otherwise. */
const limitDefault = 100 * nodeEntriesMax;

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
  readonly #rules: RuleSet;
  #trimming: Omit<Trimming, 'limit'> | null = null;
  #limit: number | null = null;

  constructor(rules: RuleSet) {
    this.#rules = rules;
  }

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
      bound: word === 'maxlen' ? lengthOf(bound) : readId(bound, this.#rules),
      isApproximate: hasSign && next === '~',
    };
    return hasSign ? 3 : 2;
  }

  finish(): Trimming | null {
    const trimming = this.#trimming;
    const limit = this.#limit;
    if (!trimming) {
      if (limit)
        refuseCommand(
          'ERR syntax error, LIMIT cannot be used without specifying a trimming strategy',
        );
      return null;
    }
    if (limit !== null && !trimming.isApproximate)
      refuseCommand('ERR syntax error, LIMIT cannot be used without the special ~ option');
    const { kind, bound, isApproximate } = trimming;
    return { kind, bound, isApproximate, limit: limit ?? (isApproximate ? limitDefault : 0) };
  }
}

function lengthOf(text: ByteString | undefined): bigint {
  const length = integerOf(text);
  return length < 0n ? refuseCommand('ERR The MAXLEN argument must be >= 0.') : length;
}

/** Returns how many entries `trim` removes at most. It is an estimate of the cost, so it measures only the first node. */
export function trimmedMax(stream: Stream, trimming: Trimming, rules: RuleSet): number {
  const { kind, bound, isApproximate, limit } = trimming;
  const surplus = kind === 'minid' ? stream.countBefore(bound) : stream.size - Number(bound);
  const allowed = Math.max(0, Math.min(surplus, limit || surplus));
  if (!isApproximate || allowed === 0 || allowed === stream.size) return allowed;
  if (!rules.measuresStreamNodes) return allowed - (allowed % nodeEntriesMax);
  return allowed < stream.nodeAt(0).size ? 0 : allowed;
}

/** Counts the entries of the oldest whole nodes that together hold at most `countMax`, and never held `keptId` or more. */
function inWholeNodes(stream: Stream, countMax: number, keptId: bigint): number {
  let count = 0;
  while (count < countMax) {
    const { size, lastId = -1n } = stream.nodeAt(count);
    if (count + size > countMax || lastId >= keptId) break;
    count += size;
  }
  return count;
}

/** Removes the oldest entries, and returns their count. As in Redis, `~` removes only whole nodes. */
export function trim(stream: Stream, trimming: Trimming, rules: RuleSet): number {
  const { kind, bound, isApproximate } = trimming;
  if (kind === 'maxlen' && stream.size <= bound) return 0;
  const keptId = kind === 'minid' ? bound : idMax + 1n;
  const countMax = trimmedMax(stream, trimming, rules);
  // Most capped calls of XADD end here.
  if (countMax === 0 && !stream.hasEmptyNode) return 0;
  const isMeasured = isApproximate && rules.measuresStreamNodes;
  const count = isMeasured ? inWholeNodes(stream, countMax, keptId) : countMax;
  stream.removeFirst(count, keptId);
  return count;
}
