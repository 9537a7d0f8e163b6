/** The replies that show entries of streams. */

import { arrayReply, bulkReply, type Reply } from '../../../base/index.ts';
import { formatId } from '../../values/stream-id.ts';
import type { StreamEntry } from '../../values/stream-node.ts';

export function idReply(id: bigint): Reply {
  return bulkReply(formatId(id));
}

export function entryReply({ id, fields }: StreamEntry): Reply {
  return arrayReply([idReply(id), arrayReply(fields.map(bulkReply))]);
}
