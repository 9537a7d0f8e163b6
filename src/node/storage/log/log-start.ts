/** Encodes and decodes where the Raft log begins on disk. That position is stored with the metadata in LevelDB. */

import { type HardState, noTerm } from '../../../core/raft/index.ts';
import type { ByteReader, ByteWriter } from '../../codec/index.ts';
import { readHardState, writeHardState } from './hard-state.ts';
import type { ChainEnd } from './log-record.ts';
import { firstSegment } from './segment-file.ts';

/** The start of the log on disk. It advances when a snapshot compacts the log. */
export interface LogStart {
  readonly segment: number;
  /** The number and checksum of the log record that precedes `segment`, the oldest log file still in use. */
  readonly previous: ChainEnd;
  /** The term and vote at the last log compaction. Later log records may change them. */
  readonly hardState: HardState;
  /** The number of the last on-disk log record whose entries are ignored because a leader's snapshot replaced them. */
  readonly discardedUpTo: number;
}

/** Returns the start of a new log, whose first record will be number `previousNumber + 1`. */
export function firstStart(previousNumber = 0): LogStart {
  return {
    segment: firstSegment,
    previous: { number: previousNumber, checksum: 0 },
    hardState: { currentTerm: noTerm, votedFor: null },
    discardedUpTo: 0,
  };
}

export function writeLogStart(writer: ByteWriter, start: LogStart): void {
  writer.varint(start.segment);
  writer.varint(start.previous.number);
  writer.uint32(start.previous.checksum);
  writeHardState(writer, start.hardState);
  writer.varint(start.discardedUpTo);
}

export function readLogStart(reader: ByteReader): LogStart {
  return {
    segment: reader.varint(),
    previous: { number: reader.varint(), checksum: reader.uint32() },
    hardState: readHardState(reader),
    discardedUpTo: reader.varint(),
  };
}
