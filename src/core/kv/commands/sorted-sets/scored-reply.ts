/** Builds the replies that contain members and scores of sorted sets, as for ZRANGE and ZSCORE. */

import { arrayReply, bulkReply, doubleReply, nullReply, type Reply } from '../../../base/index.ts';
import { formatDouble } from '../../numbers/doubles.ts';
import type { Scored } from '../../values/sorted-set.ts';

export function scoreReply(score: number | undefined): Reply {
  return score === undefined ? nullReply : doubleReply(formatDouble(score));
}

/** Returns an array of members, optionally with scores: interleaved in RESP2, and as pairs in RESP3. */
export function scoredReply(entries: readonly Scored[], hasScores: boolean): Reply {
  return hasScores
    ? arrayReply(entries.flatMap(pairOf), 'pairs')
    : arrayReply(entries.map(({ key }) => bulkReply(key)));
}

export function pairOf({ key, value }: Scored): readonly [Reply, Reply] {
  return [bulkReply(key), scoreReply(value)];
}
