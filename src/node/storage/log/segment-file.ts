/**
 * One segment of the log as a file: its name and its preallocation.
 * What is in it is up to log-record.ts and segment-log.ts, its version to file-version.ts.
 */

import { open, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { createFolder, deleteFile, syncFolder } from '../../platform/index.js';
import { BlockingFile } from '../files/blocking-file.js';
import { fileMode, syncFileData } from '../files/durable-file.js';

/** The number and the size of a segment. */
export interface SegmentSize {
  readonly number: number;
  readonly bytes: number;
}

/** The folder of the segments, inside that of the database. */
export const segmentsName = 'segments';
const fileEnding = '.segment';
const numberDigits = 8;
/** File managers leave names such as `._00000001.segment` and `00000001 copy.segment`. */
const namePattern = /^\d+\.segment$/;

export const firstSegment = 1;

/** The smallest size of a segment, and that of the first one. */
export const segmentBytesMin: number = 256 * 1024;

/**
 * Each segment is larger than the one before, up to this size, so that a small log needs little room. It may be
 * lowered but never raised, because a start takes a smaller segment for one that was cut short.
 */
export const segmentBytesMax: number = 4 * 1024 * 1024;
const growthFactor = 4;

/**
 * Returns the size with which a segment is allocated. A large record may make it grow. Release eeee35a also used
 * smaller ones, when a crash had interrupted their allocation.
 */
export function segmentBytesOf(number: number): number {
  return Math.min(segmentBytesMin * growthFactor ** (number - firstSegment), segmentBytesMax);
}

/** Zeros are synced in pieces of this size, so that the writes of the log get their turn. */
const pieceBytes = 1024 * 1024;
/**
 * They are written in smaller ones. Linux caches a file in units as large as its writes, and each sync of a record
 * looks at all blocks of its unit.
 */
const zerosBytes = 64 * 1024;

export function segmentName(number: number): string {
  return `${number}`.padStart(numberDigits, '0') + fileEnding;
}

export function segmentPath(folder: string, number: number): string {
  return join(folder, segmentName(number));
}

/** Returns the names of the segments in `folder`, in order. Other files are ignored. */
export async function listSegmentNames(folder: string): Promise<string[]> {
  return (await readdir(folder)).filter((name) => namePattern.test(name)).sort();
}

export async function listSegments(folder: string): Promise<SegmentSize[]> {
  const segments: SegmentSize[] = [];
  for (const name of await listSegmentNames(folder)) {
    const { size } = await stat(join(folder, name));
    segments.push({ number: Number.parseInt(name, 10), bytes: size });
  }
  return segments;
}

/** Reads the first `length` bytes of a segment. */
export async function readSegment(folder: string, number: number, length: number): Promise<Buffer> {
  const handle = await open(segmentPath(folder, number), 'r');
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafeSlow(length), 0, length, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await handle.close();
  }
}

/** Creates the folder of a log without any record, with its first segment. The caller syncs its parent. */
export async function createSegments(folder: string): Promise<void> {
  await createFolder(folder);
  await preallocateSegment(folder, firstSegment, segmentBytesMin);
}

/**
 * Creates a file of zeros. Writing them, rather than setting the length, makes the file system
 * assign its blocks now, so that a later sync has nothing to write but the record. A file that could
 * not be finished is removed, which gives its space back.
 */
export async function preallocateSegment(
  folder: string,
  number: number,
  bytes: number,
): Promise<void> {
  const path = segmentPath(folder, number);
  const handle = await open(path, 'w', fileMode);
  try {
    const zeros = Buffer.alloc(zerosBytes);
    for (let at = 0; at < bytes; ) {
      // A disk that becomes full cuts a write short, and fails only the next one.
      const { bytesWritten } = await handle.write(zeros, 0, Math.min(zeros.length, bytes - at), at);
      at += bytesWritten;
      if (at === bytes || at % pieceBytes === 0) await syncFileData(handle);
    }
  } catch (error) {
    await deleteFile(path);
    throw error;
  } finally {
    await handle.close();
  }
  await syncFolder(folder);
}

/**
 * Syncs the segments at the end of a log. A process that was killed leaves its last write and a new segment in the
 * system's cache, where the next start finds them and takes them for durable.
 */
export async function syncSegments(
  folder: string,
  { segments, unused }: Record<'segments' | 'unused', readonly SegmentSize[]>,
): Promise<void> {
  // The one before the last may have just been sealed.
  for (const { number } of [...segments.slice(-2), ...unused]) {
    const handle = await open(segmentPath(folder, number), 'r+');
    await syncFileData(handle).finally(() => handle.close());
  }
  await syncFolder(folder);
}

export class SegmentFile extends BlockingFile {
  readonly number: number;

  constructor(folder: string, number: number, flags: 'r' | 'r+' = 'r+') {
    super(segmentPath(folder, number), flags);
    this.number = number;
  }
}
