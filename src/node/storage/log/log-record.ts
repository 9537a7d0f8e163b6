/**
 * The binary format of log records. A record is one write: the hard state, if it changed, and the appended runs of
 * entries. segment-log.ts decides where records go, and read-segments.ts reads them at startup.
 *
 * A record holds many entries, which is much cheaper than one record per entry. A record's entries replace any earlier
 * entries from the same index on, so truncating the log needs no special record. For example, if the log ends at index
 * 9, a record that starts at index 7 discards the old entries 7 to 9.
 *
 * Segments are reused, so they may contain stale records. Each record's checksum continues from the checksum of the
 * previous record, so a stale record is never mistaken for a new one.
 */

import { crc32c } from '../../../core/base/index.ts';
import type { HardState, LogIndex } from '../../../core/raft/index.ts';
import { ByteReader, ByteWriter } from '../../codec/index.ts';
import type { EncodedRun } from './encoded-run.ts';
import { readHardState, writeHardState } from './hard-state.ts';
import { positionsOf, trailerBytesMax } from './record-trailer.ts';

/**
 * A log record is a header, the hard state, a table of its runs (groups of encoded entries), and then the runs. All
 * that precedes the runs is the "head". The header is six uint32s: the store's magic number, the checksum, the record
 * number (low and high half), the head length and the record length. The checksum covers the head, and is seeded with
 * the previous record's. The table has a separate checksum for each run.
 */
const headerBytes = 24;
const checksumAt = 4;
const checkedFrom = 8;
const headBytesAt = 16;
const recordBytesAt = 20;

/** A seal, the record that ends a full segment, consists of a header only. */
export const sealBytes: number = headerBytes;

/** Records begin at multiples of this, so that a search for them need not look at every byte. */
const alignment = 8;
const uint32Range = 2 ** 32;

/** Identifies the last log record. The next record gets `number` + 1, and seeds its CRC with `checksum`. */
export interface ChainEnd {
  /** The last record's number. Numbers are consecutive across segments and are never reused. */
  readonly number: number;
  readonly checksum: number;
}

/** The location of a group of consecutive entries within a log record. */
interface RunPlace {
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly offset: number;
  readonly length: number;
  readonly checksum: number;
}

/** What one write appends to the log: term and vote if they changed, and the encoded entries. */
export interface LogWrite {
  readonly hardState: HardState | null;
  readonly runs: readonly EncodedRun[];
}

/** A record's metadata, without the encoded entries. */
export interface LogRecord {
  readonly hardState: HardState | null;
  readonly runs: readonly RunPlace[];
  readonly length: number;
  readonly end: ChainEnd;
}

export interface EncodedRecord extends LogRecord {
  /** May point into the encoder's reused buffer, so it is valid only until the next `encode`. */
  readonly bytes: Uint8Array;
  /** Begins with `bytes`, and has room for a trailer after them. */
  readonly buffer: Buffer;
}

/** Returns the magic number that starts every record of a store. A value may contain it too, as in a copy of a file. */
export function storeMarkOf(storeId: string): number {
  return crc32c(Buffer.from(storeId));
}

/** Returns the first position from `position` on where a record may begin. */
export function alignRecord(position: number): number {
  return Math.ceil(position / alignment) * alignment;
}

/** True if a record at `position` fits in the segment and leaves room for the end-of-segment record. */
export function fitsSegment(position: number, length: number, segmentBytes: number): boolean {
  return alignRecord(position + length) + sealBytes <= segmentBytes;
}

/** The size of the buffer that is reused for encoding log records. Its pages take no memory until first written. */
const keptBytesMax = 4 * 1024 * 1024;

export class RecordEncoder {
  readonly #mark: number;
  readonly #writer = new ByteWriter();
  readonly #kept = Buffer.allocUnsafeSlow(keptBytesMax);

  constructor(mark: number) {
    this.#mark = mark;
  }

  /** Encodes a write as a log record, whose number and checksum continue from those of the `previous` record. */
  encode(previous: ChainEnd, { hardState, runs }: LogWrite): EncodedRecord {
    const writer = this.#writer;
    writer.uint8(hardState ? 1 : 0);
    if (hardState) writeHardState(writer, hardState);
    const checksumsAt = runs.map((run) => headerBytes + writePlace(writer, run));
    const headLength = headerBytes + writer.length;
    const length = runs.reduce((sum, run) => sum + run.bytes.length, headLength);
    const room = length + trailerBytesMax(length);
    const buffer = room > keptBytesMax ? Buffer.allocUnsafeSlow(room) : this.#kept;
    const bytes = buffer.subarray(0, length);
    let end = headerBytes + bytes.write(writer.takeString(), headerBytes, 'latin1');
    const places = runs.map(({ firstIndex, lastIndex, bytes: run }, at) => {
      const offset = end;
      end += bytes.write(run, offset, 'latin1');
      const checksum = crc32c(bytes, offset, end);
      bytes.writeUInt32LE(checksum, checksumsAt[at]);
      return { firstIndex, lastIndex, offset, length: run.length, checksum };
    });
    return {
      hardState,
      runs: places,
      length,
      end: this.#writeHeader(bytes, headLength, previous),
      bytes,
      buffer,
    };
  }

  /**
   * Encodes a seal, which ends a full segment and says that the log continues in the next one. It carries the number of
   * the next record, but is not part of the checksum chain.
   */
  encodeSeal(previous: ChainEnd): Uint8Array {
    const seal = Buffer.alloc(sealBytes);
    this.#writeHeader(seal, sealBytes, previous);
    return seal;
  }

  /** Fills in a record's header. Call it last, because its checksum covers the bytes up to `headLength`. */
  #writeHeader(record: Buffer, headLength: number, previous: ChainEnd): ChainEnd {
    const number = previous.number + 1;
    record.writeUInt32LE(this.#mark, 0);
    record.writeUInt32LE(number >>> 0, checkedFrom);
    record.writeUInt32LE(Math.floor(number / uint32Range), checkedFrom + 4);
    record.writeUInt32LE(headLength, headBytesAt);
    record.writeUInt32LE(record.length, recordBytesAt);
    const checksum = crc32c(record, checkedFrom, headLength, previous.checksum);
    record.writeUInt32LE(checksum, checksumAt);
    return { number, checksum };
  }
}

/**
 * Reads the log record at offset `at`. Returns `seal` for the end marker of a full segment, `cut` if the record's
 * metadata is intact but the file ends inside its entries, and null if no intact successor of `previous` is there.
 * @throws {LetoError} LETO_DATA_DAMAGED for a record that passes its checksum but cannot be parsed
 */
export function readRecord(
  segment: Buffer,
  at: number,
  mark: number,
  previous: ChainEnd,
): LogRecord | 'seal' | 'cut' | null {
  const head = readHead(segment, at, mark, previous);
  if (!head) return null;
  const { headLength, length, end } = head;
  if (at + length > segment.length) return 'cut';
  if (headLength === headerBytes) return 'seal';
  const reader = new ByteReader(segment.subarray(at + headerBytes, at + headLength));
  const hardState = reader.uint8() === 1 ? readHardState(reader) : null;
  const places: Omit<RunPlace, 'offset'>[] = [];
  while (!reader.isAtEnd) places.push(readPlace(reader));
  const runs = withOffsets(places, headLength);
  const isWhole = runs.every(
    ({ offset, length, checksum }) =>
      crc32c(segment, at + offset, at + offset + length) === checksum,
  );
  return isWhole ? { hardState, runs, length, end } : null;
}

/** Verifies only the head of the record at `at`. Returns null unless it is that of the successor of `previous`. */
function readHead(
  segment: Buffer,
  at: number,
  mark: number,
  previous: ChainEnd,
): { headLength: number; length: number; end: ChainEnd } | null {
  const number = previous.number + 1;
  if (readRecordNumber(segment, at, mark) !== number) return null;
  const headLength = segment.readUInt32LE(at + headBytesAt);
  const length = segment.readUInt32LE(at + recordBytesAt);
  if (headLength < headerBytes || length < headLength || at + headLength > segment.length)
    return null;
  const checksum = crc32c(segment, at + checkedFrom, at + headLength, previous.checksum);
  if (segment.readUInt32LE(at + checksumAt) !== checksum) return null;
  return { headLength, length, end: { number, checksum } };
}

/**
 * True if the log goes on after the broken record at `at`: a later head continues its checksum. The damage may be in
 * the record's head, so this tries both the checksum that the head states and the one that it should have.
 */
export function hasSuccessor(
  segment: Buffer,
  at: number,
  mark: number,
  previous: ChainEnd,
): boolean {
  const number = previous.number + 1;
  if (at + headerBytes > segment.length) return false;
  const isBegun =
    segment.readUInt32LE(at) === mark || segment.readUInt32LE(at + checkedFrom) === number >>> 0;
  if (!isBegun) return false;
  const headEnd = Math.min(at + segment.readUInt32LE(at + headBytesAt), segment.length);
  const ends = [
    { number, checksum: segment.readUInt32LE(at + checksumAt) },
    { number, checksum: crc32c(segment, at + checkedFrom, headEnd, previous.checksum) },
  ];
  return positionsOf(segment, mark, at + headerBytes).some((next) =>
    ends.some((end) => readHead(segment, next, mark, end)),
  );
}

/** Returns the record number from the header at `at` without verifying the record. Null if there is no header. */
export function readRecordNumber(segment: Buffer, at: number, mark: number): number | null {
  if (at + headerBytes > segment.length || segment.readUInt32LE(at) !== mark) return null;
  return segment.readUInt32LE(at + 8) + segment.readUInt32LE(at + 12) * uint32Range;
}

/** Writes the header for a group of log entries. Returns the offset at which the caller must put their checksum. */
function writePlace(writer: ByteWriter, { firstIndex, lastIndex, bytes }: EncodedRun): number {
  writer.varint(firstIndex);
  writer.varint(lastIndex);
  writer.varint(bytes.length);
  const position = writer.length;
  writer.uint32(0);
  return position;
}

function readPlace(reader: ByteReader): Omit<RunPlace, 'offset'> {
  return {
    firstIndex: reader.varint() as LogIndex,
    lastIndex: reader.varint() as LogIndex,
    length: reader.varint(),
    checksum: reader.uint32(),
  };
}

function withOffsets(places: readonly Omit<RunPlace, 'offset'>[], headLength: number): RunPlace[] {
  let next = headLength;
  return places.map((place) => {
    const offset = next;
    next += place.length;
    return { ...place, offset };
  });
}
