/**
 * The backup file format: a JSON header line, then the chunks of a snapshot. Each chunk is preceded by its length, the
 * running checksum of the snapshot through that chunk, and a flag byte that is 1 for the last chunk.
 */

import { conversionAdvice, crc32c, jsonFields, LetoError } from '../../../core/base/index.ts';
import type { LoginKind } from '../../../core/control/index.ts';
import type { LogIndex, Term } from '../../../core/raft/index.ts';

/** The latest version of the backup file format, which adds `login`. The snapshot inside is versioned separately. */
const latestVersion = 2;
const formatName = 'leto-backup';

export interface BackupHeader {
  /** The index of the last entry that the state includes. */
  readonly index: LogIndex;
  readonly term: Term;
  /** When the state was current, in ISO 8601. A restore counts the time since then, so it is never earlier. */
  readonly takenAt: string;
  /** The version of leto that wrote the backup. */
  readonly writtenBy: string;
  /** What the node's clients needed. Absent if they needed nothing. */
  readonly login?: LoginKind;
}

/** The maximum size of the header line. A file with no newline within this many bytes is not a backup. */
export const headerBytesMax = 4096;

export const chunkHeadBytes = 9;
/** Real chunks are about 100 KB, so a length above this limit indicates corruption. */
const chunkBytesMax = 16 * 1024 * 1024;

interface ChunkHead {
  readonly length: number;
  readonly checksum: number;
  readonly isLast: boolean;
}

export function encodeHeader(header: BackupHeader): string {
  const { index, term, takenAt, writtenBy, login } = header;
  // The lowest version that holds the content, so that the previous release can restore it after a rollback.
  const formatVersion = login ? latestVersion : 1;
  const content = { format: formatName, formatVersion, index, term, takenAt, writtenBy, login };
  return `${JSON.stringify({ ...content, checksum: checksumOf(content) })}\n`;
}

/** @throws {LetoError} LETO_DATA_FOREIGN for an unknown format or version, LETO_DATA_DAMAGED for a bad checksum */
export function decodeHeader(path: string, start: Buffer): BackupHeader {
  const { checksum, ...content } = jsonFields(start.toString('utf8', 0, start.indexOf('\n')));
  if (content.format !== formatName) {
    const isBackup = start.includes(`{"format":"${formatName}"`);
    throw isBackup ? damagedBackup(path, 'its first line was changed') : notBackup(path);
  }
  if (checksum !== checksumOf(content)) throw damagedBackup(path, 'its first line was changed');
  const { formatVersion: found } = content;
  if (found === 1 || found === latestVersion) return content as unknown as BackupHeader;
  throw new LetoError(
    'LETO_DATA_FOREIGN',
    `${path} has format version ${found}, but this program reads only up to version ${latestVersion}; ` +
      `a newer version wrote it, so use leto ${content.writtenBy} or a later one`,
  );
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

/** Returns null if the bytes are not a valid chunk header. */
export function decodeChunkHead(head: Buffer): ChunkHead | null {
  const length = head.readUInt32BE(0);
  const flag = head.readUInt8(8);
  if (length === 0 || length > chunkBytesMax || flag > 1) return null;
  return { length, checksum: head.readUInt32BE(4), isLast: flag === 1 };
}

function notBackup(path: string): LetoError {
  const message = `${path} is not a backup; give a file that leto -backup or leto-cluster backup wrote; ${conversionAdvice}`;
  return new LetoError('LETO_DATA_FOREIGN', message);
}

export function damagedBackup(path: string, what: string): LetoError {
  const message = `${path} is damaged: ${what}; nothing was restored; use another copy or an older backup; ${conversionAdvice}`;
  return new LetoError('LETO_DATA_DAMAGED', message);
}
