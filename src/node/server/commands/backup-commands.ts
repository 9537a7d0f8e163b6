/** RAFT CHUNK, which lets a backup (`backupMember` in src/programs/cli) read the current snapshot in chunks. */

import {
  arrayReply,
  type ByteString,
  bulkReply,
  errorReply,
  integerReply,
  nullReply,
  type Reply,
} from '../../../core/base/index.js';
import type { LogIndex, SnapshotChunk } from '../../../core/raft/index.js';
import { PendingReply } from '../client/pending-command.js';
import type { CommandContext } from './server-command.js';

const busyReply = errorReply('BUSY other backups are in progress; try again');
const badChunkReply = errorReply('ERR RAFT CHUNK takes the index of a snapshot and a number');

/**
 * RAFT CHUNK snapshotIndex number: replies with the chunk's bytes, the snapshot's running checksum, and 1 for the last
 * chunk. Replies with nil if that snapshot has been replaced.
 */
export function readChunk(
  { connection, node }: CommandContext,
  args: readonly ByteString[],
): Reply | null {
  const [snapshotIndex, number] = args.map(Number);
  const isValid = Number.isSafeInteger(snapshotIndex) && Number.isSafeInteger(number);
  if (!isValid || args.length !== 2) return badChunkReply;
  if (node.backupReads.isFull) return busyReply;
  const slot = new PendingReply(connection);
  node.backupReads.read(snapshotIndex as LogIndex, number as number, (chunk) =>
    slot.settle(chunk ? showChunk(chunk) : nullReply),
  );
  return null;
}

function showChunk({ data, checksum, isLast }: SnapshotChunk): Reply {
  return arrayReply([bulkReply(data), integerReply(checksum), integerReply(isLast ? 1 : 0)]);
}
