/**
 * Naming, listing and preallocation of the log's segment files. Their contents are defined by log-record.ts and
 * segment-log.ts, and their version by file-version.ts.
 */

import { open, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { createFolder, deleteFile, syncFolder } from '../../platform/index.ts';
import { BlockingFile, type PlaceCheck, syncPath } from '../files/blocking-file.ts';

export interface SegmentSize {
  readonly number: number;
  readonly bytes: number;
}

/** The subfolder of the database folder that holds the segments. */
export const segmentsName = 'segments';
const fileEnding = '.segment';
const numberDigits = 8;
/** Matches segment file names, but not file managers' leftovers like `._00000001.segment` or `1 copy.segment`. */
const namePattern = /^\d+\.segment$/;

export const firstSegment = 1;

/** The smallest size of a segment, and that of the first one. */
export const segmentBytesMin: number = 256 * 1024;

/**
 * Successive segments grow up to this size, so that a small log takes little space. The limit may be lowered but never
 * raised, because startup would mistake existing smaller segments for truncated ones.
 */
export const segmentBytesMax: number = 4 * 1024 * 1024;
const growthFactor = 4;

/**
 * Returns the preallocated size of a segment file. A large record may extend the file. Data from release 0.1.0
 * may have smaller segments, if a crash interrupted their allocation.
 */
export function segmentBytesOf(number: number): number {
  return Math.min(segmentBytesMin * growthFactor ** (number - firstSegment), segmentBytesMax);
}

/** Preallocation syncs and yields after this many bytes, so that log writes do not wait behind one large sync. */
const pieceBytes = 1024 * 1024;
/**
 * Preallocation writes this many zeros at a time. Larger writes would make Linux cache the file in larger units, which
 * slows every later fsync: it scans all blocks of the unit that a log record has changed.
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
  // Not `await using`, because Yarn's Plug'n'Play replaces file handles with its own, which are not disposable.
  const handle = await open(segmentPath(folder, number), 'r');
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafeSlow(length), 0, length, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await handle.close();
  }
}

/** Creates the folder and first segment of an empty log. The caller must sync the parent folder. */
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
  checkPlace?: PlaceCheck,
): Promise<void> {
  const file = new BlockingFile(segmentPath(folder, number), 'w');
  try {
    const zeros = Buffer.alloc(zerosBytes);
    for (let at = 0; at < bytes;) {
      await nextTurn();
      checkPlace?.();
      const end = Math.min(at + pieceBytes, bytes);
      for (; at < end; at += zerosBytes) file.write(zeros.subarray(0, end - at), at);
      file.sync();
    }
  } catch (error) {
    checkPlace?.();
    await deleteFile(file.path);
    throw error;
  } finally {
    file.close();
  }
  syncFolder(folder);
}

/**
 * Syncs the last segments of a log at startup. A killed process may have left its last write or a new segment only in
 * the page cache, and we are about to treat them as durable.
 */
export function syncSegments(
  folder: string,
  { segments, unused }: Record<'segments' | 'unused', readonly SegmentSize[]>,
): void {
  // Include the second-to-last segment, whose end-of-segment record may not be synced yet.
  for (const { number } of [...segments.slice(-2), ...unused])
    syncPath(segmentPath(folder, number));
  syncFolder(folder);
}

export class SegmentFile extends BlockingFile {
  readonly number: number;

  constructor(folder: string, number: number, flags: 'r' | 'r+', checkPlace?: PlaceCheck) {
    super(segmentPath(folder, number), flags, checkPlace);
    this.number = number;
  }
}
