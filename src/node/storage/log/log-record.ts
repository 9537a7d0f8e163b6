/**
 * The binary form of the log's records. A record is one write: the hard state when it changed, and
 * the runs that were appended. segment-log.ts decides where records go, and read-segments.ts reads
 * them at a start.
 */

import { crc32c } from '../../../core/base/index.js';
import type { HardState, LogIndex } from '../../../core/raft/index.js';
import { ByteReader, ByteWriter } from '../../codec/index.js';
import type { EncodedRun } from './encoded-run.js';
import { readHardState, writeHardState } from './hard-state.js';

/**
 * A record begins with six numbers of four bytes: the mark of its store, the checksum, the number of
 * the record in two parts, the length of the head, and that of the whole record. The head goes on
 * with the hard state and a table of the runs; after it come the runs themselves. The checksum is
 * that of the head, continued from the record before; the table has a checksum for each run.
 */
const headerBytes = 24;
const checksumAt = 4;
const checkedFrom = 8;
const headBytesAt = 16;
const recordBytesAt = 20;

/** A seal is a header alone. */
export const sealBytes: number = headerBytes;

/** Records begin at multiples of this, so that a search for them need not look at every byte. */
const alignment = 8;
const uint32Range = 2 ** 32;

/** The end of a chain of records, from which the next one continues. */
export interface ChainEnd {
  /** The number of the last record. Numbers rise by one, also across segments, and never return. */
  readonly number: number;
  readonly checksum: number;
}

/** The place of a run in its record. */
export interface RunPlace {
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  readonly offset: number;
  readonly length: number;
  readonly checksum: number;
}

/** The part of a write that goes to the log. */
export interface LogWrite {
  readonly hardState: HardState | null;
  readonly runs: readonly EncodedRun[];
}

/** What a record holds, without the bytes of its runs. */
export interface LogRecord {
  readonly hardState: HardState | null;
  readonly runs: readonly RunPlace[];
  readonly length: number;
  readonly end: ChainEnd;
}

/** A record on its way to the disk. */
export interface EncodedRecord extends LogRecord {
  /** They are valid until its encoder makes the next record. */
  readonly bytes: Uint8Array;
}

/**
 * Returns the number that begins every record of a store. Clients do not know the id of the store,
 * so no value of theirs can pass for a record.
 */
export function storeMarkOf(storeId: string): number {
  return crc32c(Buffer.from(storeId));
}

/** Returns the first position from `position` on where a record may begin. */
export function alignRecord(position: number): number {
  return Math.ceil(position / alignment) * alignment;
}

/** True when a record at `position` leaves room for the seal of its segment. */
export function fitsSegment(position: number, length: number, segmentBytes: number): boolean {
  return alignRecord(position + length) + sealBytes <= segmentBytes;
}

/** A record up to this size is made in a buffer that is used again. The system gives it memory as it fills. */
const keptBytesMax = 4 * 1024 * 1024;

/** Encodes the records of one store. */
export class RecordEncoder {
  readonly #mark: number;
  readonly #writer = new ByteWriter();
  readonly #kept = Buffer.allocUnsafeSlow(keptBytesMax);

  constructor(mark: number) {
    this.#mark = mark;
  }

  /** Encodes the record of a write, which continues the chain that ends at `previous`. */
  encode(previous: ChainEnd, { hardState, runs }: LogWrite): EncodedRecord {
    const writer = this.#writer;
    writer.uint8(hardState ? 1 : 0);
    if (hardState) writeHardState(writer, hardState);
    const checksumsAt = runs.map((run) => headerBytes + writePlace(writer, run));
    const headLength = headerBytes + writer.length;
    const length = runs.reduce((sum, run) => sum + run.bytes.length, headLength);
    const bytes =
      length > keptBytesMax ? Buffer.allocUnsafeSlow(length) : this.#kept.subarray(0, length);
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
    };
  }

  /**
   * Encodes the note at the end of a full segment: the next record, whose number it bears, begins the
   * next segment. It is not a part of the chain.
   */
  encodeSeal(previous: ChainEnd): Uint8Array {
    const seal = Buffer.alloc(sealBytes);
    this.#writeHeader(seal, sealBytes, previous);
    return seal;
  }

  /** The header comes last, since its checksum covers the rest of the head. */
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
 * Reads the record at `at`, or `seal`. Returns null when there is none that continues the chain, or
 * when it is not whole; `cut` when its head is whole, but the segment ends before the record does.
 * @throws {LetoError} LETO_DATA_DAMAGED for a whole record that makes no sense
 */
export function readRecord(
  segment: Buffer,
  at: number,
  mark: number,
  previous: ChainEnd,
): LogRecord | 'seal' | 'cut' | null {
  if (readRecordNumber(segment, at, mark) !== previous.number + 1) return null;
  const headLength = segment.readUInt32LE(at + headBytesAt);
  const length = segment.readUInt32LE(at + recordBytesAt);
  if (headLength < headerBytes || length < headLength || at + headLength > segment.length)
    return null;
  const checksum = crc32c(segment, at + checkedFrom, at + headLength, previous.checksum);
  if (segment.readUInt32LE(at + checksumAt) !== checksum) return null;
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
  return isWhole
    ? { hardState, runs, length, end: { number: previous.number + 1, checksum } }
    : null;
}

/** Returns the number of the record whose header is at `at`, whole or not; null without a header. */
export function readRecordNumber(segment: Buffer, at: number, mark: number): number | null {
  if (at + headerBytes > segment.length || segment.readUInt32LE(at) !== mark) return null;
  return segment.readUInt32LE(at + 8) + segment.readUInt32LE(at + 12) * uint32Range;
}

/** Writes a row of the table, but for its checksum. Returns the position at which that belongs. */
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

/** The runs follow the head in the order of the table. */
function withOffsets(places: readonly Omit<RunPlace, 'offset'>[], headLength: number): RunPlace[] {
  let next = headLength;
  return places.map((place) => {
    const offset = next;
    next += place.length;
    return { ...place, offset };
  });
}
