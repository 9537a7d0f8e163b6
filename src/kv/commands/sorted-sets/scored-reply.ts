/** The replies that show members of sorted sets. */

import type { ByteString } from '../../../base/index.js';
import { formatDoubleAs } from '../../numbers/doubles.js';
import { arrayReply, bulkReply, doubleReply, nullReply, type Reply } from '../../replies/reply.js';
import type { Store } from '../../store/store.js';
import type { Scored } from '../../values/sorted-set.js';

export function formatScore(store: Store, score: number): ByteString {
  return formatDoubleAs(store.owner.rules.redisVersion, score);
}

export function scoreReply(store: Store, score: number | undefined): Reply {
  return score === undefined ? nullReply : doubleReply(formatScore(store, score));
}

/** Returns a flat list of members; with their scores it is one of pairs in RESP3. */
export function scoredReply(store: Store, entries: readonly Scored[], hasScores: boolean): Reply {
  return hasScores
    ? arrayReply(
        entries.flatMap((entry) => pairOf(store, entry)),
        'pairs',
      )
    : arrayReply(entries.map(({ key }) => bulkReply(key)));
}

export function pairOf(store: Store, { key, value }: Scored): readonly [Reply, Reply] {
  return [bulkReply(key), scoreReply(store, value)];
}
