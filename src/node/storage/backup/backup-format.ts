/**
 * The format of a backup file: a line of JSON that says what the backup covers, then the chunks of a
 * snapshot. Each chunk follows its length, the checksum of the snapshot up to its end, and a byte that
 * is 1 for the last one. The writer and the reader are beside this file.
 */

import { crc32c, LetoError } from '../../../core/base/index.js';
import type { LogIndex, Term } from '../../../core/raft/index.js';

/** The version of the format. What the snapshot itself holds has a version of its own. */
const formatVersion = 1;
const formatName = 'leto-backup';

/** What a backup covers, and where it comes from. */
export interface BackupHeader {
  /** The index of the last entry that the state includes. */
  readonly index: LogIndex;
  readonly term: Term;
  /** The time at which the backup began, in ISO 8601. */
  readonly takenAt: string;
  /** The version of the program that wrote it. */
  readonly writtenBy: string;
}

/** The longest first line; a file without a line end in so many bytes is no backup. */
export const headerBytesMax = 4096;

export const chunkHeadBytes = 9;
/** A chunk is a hundred kilobytes long. A larger length is damage. */
const chunkBytesMax = 16 * 1024 * 1024;

interface ChunkHead {
  readonly length: number;
  readonly checksum: number;
  readonly isLast: boolean;
}

export function encodeHeader(header: BackupHeader): string {
  const { index, term, takenAt, writtenBy } = header;
  const content = { format: formatName, formatVersion, index, term, takenAt, writtenBy };
  return `${JSON.stringify({ ...content, checksum: checksumOf(content) })}\n`;
}

/** @throws {LetoError} LETO_DATA_FOREIGN, or LETO_DATA_DAMAGED */
export function decodeHeader(path: string, line: string): BackupHeader {
  const { checksum, ...content } = parseObject(line);
  if (content.format !== formatName) throw notBackup(path);
  if (checksum !== checksumOf(content)) throw damagedBackup(path, 'its first line was changed');
  const { formatVersion: found } = content;
  if (found === formatVersion) return content as unknown as BackupHeader;
  throw new LetoError(
    'LETO_DATA_FOREIGN',
    `${path} has format version ${found}, but this program reads only version ${formatVersion}; ` +
      `a newer version wrote it, so use leto ${content.writtenBy} or a later one`,
  );
}

function parseObject(line: string): Record<string, unknown> {
  try {
    return Object(JSON.parse(line));
  } catch {
    return {};
  }
}

function checksumOf(content: object): number {
  return crc32c(Buffer.from(JSON.stringify(content)));
}

export function encodeChunkHead({ length, checksum, isLast }: ChunkHead): Buffer {
  const head = Buffer.alloc(chunkHeadBytes);
  head.writeUInt32BE(length, 0);
  head.writeUInt32BE(checksum, 4);
  head.writeUInt8(isLast ? 1 : 0, 8);
  return head;
}

/** Returns null for what cannot be the head of a chunk. */
export function decodeChunkHead(head: Buffer): ChunkHead | null {
  const length = head.readUInt32BE(0);
  const flag = head.readUInt8(8);
  if (length === 0 || length > chunkBytesMax || flag > 1) return null;
  return { length, checksum: head.readUInt32BE(4), isLast: flag === 1 };
}

export function notBackup(path: string): LetoError {
  const message = `${path} is not a backup; give a file that leto -backup or leto-cluster backup wrote`;
  return new LetoError('LETO_DATA_FOREIGN', message);
}

/** `what` completes the sentence "<path> is damaged: ...". */
export function damagedBackup(path: string, what: string): LetoError {
  const message = `${path} is damaged: ${what}; nothing was restored; use another copy or an older backup`;
  return new LetoError('LETO_DATA_DAMAGED', message);
}
