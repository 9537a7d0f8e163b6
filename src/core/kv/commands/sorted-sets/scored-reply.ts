/** Builds the replies that contain members and scores of sorted sets, as for ZRANGE and ZSCORE. */

import { arrayReply, bulkReply, doubleReply, nullReply, type Reply } from '../../../base/index.ts';
import { formatDouble } from '../../numbers/doubles.ts';
import type { RuleSet } from '../../rule-sets.ts';
import type { Scored } from '../../values/sorted-set.ts';

export function scoreReply(score: number | undefined, rules: RuleSet): Reply {
  return score === undefined ? nullReply : doubleReply(formatDouble(score, rules));
}

/** Returns an array of members, optionally with scores: interleaved in RESP2, and as pairs in RESP3. */
export function scoredReply(entries: readonly Scored[], hasScores: boolean, rules: RuleSet): Reply {
  if (!hasScores) return arrayReply(entries.map(({ key }) => bulkReply(key)));
  // A loop is several times faster than `flatMap`.
  const items: Reply[] = [];
  for (const { key, value } of entries) items.push(bulkReply(key), scoreReply(value, rules));
  return arrayReply(items, 'pairs');
}

export function pairOf({ key, value }: Scored, rules: RuleSet): readonly [Reply, Reply] {
  return [bulkReply(key), scoreReply(value, rules)];
}
