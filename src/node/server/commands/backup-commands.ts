/**
 * RAFT CHUNK, by which a backup reads the snapshot in force, a chunk at a time. The client that asks
 * for them is `backupMember` in src/programs/cli.
 */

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
 * RAFT CHUNK snapshotIndex number: returns the bytes of a chunk, the checksum of the snapshot up to its
 * end, and 1 if it is the last. Null when another snapshot is in force by now.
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
