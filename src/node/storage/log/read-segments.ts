/**
 * Reads the log from its segment files at startup and finds its end. It is read-only, so the offline check uses it too.
 * segment-log.ts appends from the position found here.
 */

import { basename, join } from 'node:path';
import { assertPresent, type LetoError } from '../../../core/base/index.ts';
import { type HardState, successor } from '../../../core/raft/index.ts';
import { damaged } from '../../codec/index.ts';
import { exists } from '../files/exists.ts';
import {
  alignRecord,
  type ChainEnd,
  hasSuccessor,
  type LogRecord,
  readRecord,
  readRecordNumber,
  sealBytes,
} from './log-record.ts';
import type { LogStart } from './log-start.ts';
import { eraseTrailer, findTrailers, positionsOf, sectorsWritten } from './record-trailer.ts';
import { RunList } from './run-list.ts';
import {
  listSegments,
  readSegment,
  SegmentFile,
  type SegmentSize,
  segmentBytesMin,
  segmentBytesOf,
  segmentName,
} from './segment-file.ts';
import type { Synced } from './synced-mark.ts';

/** A segment file of the log, with the number and checksum of the last record before it. */
export interface LogSegment extends SegmentSize {
  readonly previous: ChainEnd;
}

/** What the last segment holds after the end of the log. */
interface Remains {
  /** True if there is part of a write that a crash interrupted. */
  readonly isTorn: boolean;
  /** The offsets of what may be the trailers of such writes. */
  readonly trailers: readonly number[];
}

export interface StoredLog {
  readonly hardState: HardState;
  readonly runs: RunList;
  readonly end: ChainEnd;
  readonly segments: readonly LogSegment[];
  /** The offset in the last segment file at which the next log record goes. */
  readonly position: number;
  readonly remains: Remains;
  readonly discardedUpTo: number;
  /** Segment files that hold none of the log: `unused` ones come after its end, `obsolete` ones before its start. */
  readonly unused: readonly SegmentSize[];
  readonly obsolete: readonly SegmentSize[];
}

/**
 * Reads the records from `start` on. A torn last write is dropped, because it was never acknowledged. A complete but
 * unacknowledged write is kept.
 * @throws {LetoError} LETO_DATA_DAMAGED if a record is damaged rather than torn, a segment is missing or
 * truncated, or the log holds less than was `synced`
 */
export async function readSegments(
  folder: string,
  mark: number,
  start: LogStart,
  synced: Synced,
): Promise<StoredLog> {
  if (!exists(folder)) throw damaged(`its folder ${basename(folder)} is missing`);
  const segments = await listSegments(folder);
  const reader = new LogReader(folder, mark, start);
  for (let number = start.segment; reader.hasMore; number += 1) {
    const segment = segments.find((each) => each.number === number);
    if (!segment) {
      const name = join(basename(folder), segmentName(number));
      throw damaged(`${name} is missing, which its log needs`);
    }
    const isFullSize = number >= synced.firstFullSize && number <= synced.lastSegment;
    if (segment.bytes < (isFullSize ? segmentBytesOf(number) : segmentBytesMin))
      throw cutShort(segment);
    reader.take(segment, await readSegment(folder, number, segment.bytes), synced);
  }
  const unused = segments.filter(({ number }) => number > reader.lastSegment);
  for (const { number } of unused) await reader.checkUnused(number);
  const { number: records } = reader.log.end;
  if (records < synced.records) {
    const name = segmentName(reader.lastSegment);
    throw damaged(
      `it holds only ${records} of its ${synced.records} writes: ${name} has lost records`,
    );
  }
  const obsolete = segments.filter(({ number }) => number < start.segment);
  return { ...reader.log, discardedUpTo: start.discardedUpTo, unused, obsolete };
}

/** True if anything has been appended, even partially, since `log` was read. */
export function hasGrown(folder: string, mark: number, log: StoredLog): boolean {
  const { number } = assertPresent(log.segments.at(-1), 'a log has no segment');
  using file = new SegmentFile(folder, number, 'r');
  const header = Buffer.alloc(sealBytes);
  file.read(header, log.position);
  return readRecordNumber(header, 0, mark) === log.end.number + 1;
}

/**
 * Erases the trailers of torn writes. The next write goes to the same place, and if it were torn too, an old trailer
 * could take the sectors of both for one complete record.
 */
export function eraseTrailers(folder: string, { segments, remains }: StoredLog): void {
  if (remains.trailers.length === 0) return;
  const { number } = assertPresent(segments.at(-1), 'a log has no segment');
  using file = new SegmentFile(folder, number, 'r+');
  for (const position of remains.trailers) eraseTrailer(file, position);
  file.sync();
}

function cutShort({ number, bytes }: SegmentSize): LetoError {
  return damaged(`${segmentName(number)} is cut short, to ${bytes} bytes`);
}

/** Reads log records from the segment files in order, checking that each continues the previous one. */
export class LogReader {
  readonly #folder: string;
  readonly #mark: number;
  readonly #discardedUpTo: number;
  readonly #runs = new RunList();
  readonly #segments: LogSegment[] = [];
  #hardState: HardState;
  #end: ChainEnd;
  #position = 0;
  #remains: Remains = { isTorn: false, trailers: [] };
  #hasMore = true;

  constructor(folder: string, mark: number, { previous, hardState, discardedUpTo }: LogStart) {
    this.#folder = folder;
    this.#mark = mark;
    this.#discardedUpTo = discardedUpTo;
    this.#hardState = hardState;
    this.#end = previous;
  }

  /** False once the end of the log is found. */
  get hasMore(): boolean {
    return this.#hasMore;
  }

  get lastSegment(): number {
    return this.#segments.at(-1)?.number ?? 0;
  }

  get log(): Omit<StoredLog, 'discardedUpTo' | 'unused' | 'obsolete'> {
    return {
      hardState: this.#hardState,
      runs: this.#runs,
      end: this.#end,
      segments: this.#segments,
      position: this.#position,
      remains: this.#remains,
    };
  }

  take({ number, bytes }: SegmentSize, segment: Buffer, synced: Synced): void {
    this.#segments.push({ number, bytes, previous: this.#end });
    this.#position = 0;
    for (let count = 0; ; count += 1) {
      const record = readRecord(segment, this.#position, this.#mark, this.#end);
      if (record === 'seal') return;
      // From a segment's second record on, the writer appends only if the record and an end-of-segment marker both fit.
      // So if either would run past the end of the file, the file has been truncated.
      const lacksRoom = count > 1 && this.#position + sealBytes > bytes;
      if (lacksRoom || (record === 'cut' && count > 0)) throw cutShort({ number, bytes });
      if (record === null || record === 'cut') break;
      this.#takeRecord(record);
    }
    this.#hasMore = false;
    this.#checkEnd(segment, synced);
    this.#remains = this.#readRemains(segment);
  }

  /** Looks at what follows the last intact record. Throws if that is a record that was written completely. */
  #readRemains(segment: Buffer): Remains {
    const number = this.#end.number + 1;
    const trailers = findTrailers(segment, this.#position, this.#mark);
    const written = sectorsWritten(segment, this.#position, trailers, this.#end.checksum);
    if (written === 'all') {
      const name = segmentName(this.lastSegment);
      throw damaged(`record ${number} in ${name} was written completely, but has changed since`);
    }
    const isBegun = readRecordNumber(segment, this.#position, this.#mark) === number;
    return { isTorn: isBegun || written === 'some', trailers };
  }

  /** Throws if a record follows the one that ends the chain. Each write is synced before the next, so that is damage. */
  #checkEnd(segment: Buffer, { records, lastSegment }: Synced): void {
    if (hasSuccessor(segment, this.#position, this.#mark, this.#end))
      throw this.#damagedBefore(this.#end.number + 2);
    // The rest of a reused segment holds old values, which can imitate anything but our chain of checksums. So do not
    // search it if synced.mark confirms the end. A kill can leave the mark one record behind.
    const unmarked = this.#end.number - records;
    if (lastSegment > 0 && (unmarked === 0 || unmarked === 1)) return;
    const later = findLaterRecord(segment, this.#position, this.#mark, this.#end.number + 1);
    if (later !== null) throw this.#damagedBefore(later);
  }

  /** Throws if a segment file past the log's end starts with a newer record, which means that the log is damaged. */
  async checkUnused(number: number): Promise<void> {
    const head = await readSegment(this.#folder, number, sealBytes);
    const later = readRecordNumber(head, 0, this.#mark);
    if (later !== null && later > this.#end.number) throw this.#damagedBefore(later);
  }

  #takeRecord({ hardState, runs, length, end }: LogRecord): void {
    this.#hardState = hardState ?? this.#hardState;
    if (end.number > this.#discardedUpTo) {
      for (const { offset, ...run } of runs) {
        const { lastIndex = run.firstIndex } = this.#runs;
        if (run.firstIndex > successor(lastIndex)) {
          throw damaged(`its log has a gap after index ${lastIndex}`);
        }
        const position = this.#position + offset;
        this.#runs.add({ ...run, segment: this.lastSegment, position });
      }
    }
    this.#end = end;
    this.#position = alignRecord(this.#position + length);
  }

  #damagedBefore(later: number): LetoError {
    const number = this.#end.number + 1;
    const name = segmentName(this.lastSegment);
    return damaged(`record ${number} in ${name} is damaged, and record ${later} follows it`);
  }
}

/** Searches for a header whose number could follow at its place, if record `number` begins at offset `from`. */
function findLaterRecord(
  segment: Buffer,
  from: number,
  mark: number,
  number: number,
): number | null {
  for (const at of positionsOf(segment, mark, from + 1)) {
    const found = at === alignRecord(at) ? readRecordNumber(segment, at, mark) : null;
    if (found !== null && found > number && found <= number + (at - from) / sealBytes) return found;
  }
  return null;
}
