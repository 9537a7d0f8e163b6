/**
 * The database's meta record and its encoding. It describes the current snapshot and says where in the segment files
 * the log begins.
 */

import { crc32c } from '../../../core/base/index.ts';
import { beforeLog, type LogBase, noTerm } from '../../../core/raft/index.ts';
import {
  ByteReader,
  type ByteWriter,
  damaged,
  readLogBase,
  readText,
  writeLogBase,
  writeText,
} from '../../codec/index.ts';
import { dataOfNewerVersion } from '../data-errors.ts';
import { firstStart, type LogStart, readLogStart, writeLogStart } from '../log/log-start.ts';
import type { Slot } from './database.ts';
import { formatVersion } from './format-version.ts';
import { readMetaStoreIds, writeMetaStoreIds } from './meta-store-ids.ts';

const checksumBytes = 4;

/** Describes the current snapshot. Its chunks are verified against these totals. */
export interface SnapshotMeta {
  readonly lastIncluded: LogBase;
  readonly slot: Slot;
  readonly chunkCount: number;
  readonly bytes: number;
  /** The CRC-32C of the whole snapshot; 0 if it is empty. */
  readonly checksum: number;
}

/**
 * A store's metadata. Every LevelDB batch rewrites it, so that the snapshot, the last compacted entry (`base`) and the
 * log's start on disk change atomically.
 */
export interface MetaRecord {
  readonly storeId: string;
  /** The number of LevelDB batches written since the store was created. */
  readonly batches: number;
  readonly snapshot: SnapshotMeta;
  readonly base: LogBase;
  readonly start: LogStart;
}

const emptyBase: LogBase = {
  index: beforeLog,
  term: noTerm,
  configuration: { voters: [], learners: [] },
};

export function newMeta(storeId: string): MetaRecord {
  return {
    storeId,
    batches: 0,
    snapshot: emptySnapshot(emptyBase),
    base: emptyBase,
    start: firstStart(),
  };
}

/** Returns the snapshot without chunks that a new cluster begins with. */
export function emptySnapshot(point: LogBase): SnapshotMeta {
  return { lastIncluded: point, slot: 0, chunkCount: 0, bytes: 0, checksum: 0 };
}

export function encodeMeta(writer: ByteWriter, meta: MetaRecord): Uint8Array {
  writer.uint8(formatVersion);
  writeText(writer, meta.storeId);
  writer.varint(meta.batches);
  writeSnapshot(writer, meta.snapshot);
  writeLogBase(writer, meta.base);
  writeLogStart(writer, meta.start);
  writeMetaStoreIds(writer, [meta.snapshot.lastIncluded, meta.base]);
  writer.uint32(crc32c(writer.peek()));
  return writer.take();
}

/**
 * Decodes a meta record; `location` is only named in errors.
 * @throws {LetoError} LETO_DATA_DAMAGED, or LETO_DATA_FOREIGN for an unknown format version
 */
export function decodeMeta(location: string, bytes: Uint8Array): MetaRecord {
  const reader = openMeta(bytes);
  const found = reader.uint8();
  if (found !== formatVersion) throw dataOfNewerVersion(location, found, formatVersion);
  const meta = {
    storeId: readText(reader),
    batches: reader.varint(),
    snapshot: readSnapshot(reader),
    base: readLogBase(reader),
    start: readLogStart(reader),
  };
  const bases = [meta.snapshot.lastIncluded, meta.base] as const;
  const [lastIncluded, base] = readMetaStoreIds(location, reader, bases);
  return { ...meta, snapshot: { ...meta.snapshot, lastIncluded }, base };
}

/**
 * Returns a reader for a meta record of any version, after a check of its checksum.
 * @throws {LetoError} LETO_DATA_DAMAGED
 */
export function openMeta(bytes: Uint8Array): ByteReader {
  if (!isWhole(bytes)) throw damaged('the checksum of its meta record is wrong');
  return new ByteReader(bytes.subarray(0, -checksumBytes));
}

/**
 * Checks the format version in a store's metadata. A bad checksum is ignored, because `bytes` may be an overwritten
 * value that is still in LevelDB's files. `decodeMeta` verifies the current value.
 * @throws {LetoError} LETO_DATA_FOREIGN for a newer version
 */
export function checkMetaVersion(location: string, bytes: Uint8Array): void {
  const [found = 0] = bytes;
  if (found > formatVersion && isWhole(bytes))
    throw dataOfNewerVersion(location, found, formatVersion);
}

/**
 * Verifies the metadata's checksum. Every format version ends with this checksum, so a damaged version byte can be told
 * apart from a newer format.
 */
function isWhole(bytes: Uint8Array): boolean {
  const end = bytes.length - checksumBytes;
  return end > 0 && new ByteReader(bytes.subarray(end)).uint32() === crc32c(bytes, 0, end);
}

function writeSnapshot(writer: ByteWriter, snapshot: SnapshotMeta): void {
  writeLogBase(writer, snapshot.lastIncluded);
  writer.uint8(snapshot.slot);
  writer.varint(snapshot.chunkCount);
  writer.varint(snapshot.bytes);
  writer.uint32(snapshot.checksum);
}

export function readSnapshot(reader: ByteReader): SnapshotMeta {
  return {
    lastIncluded: readLogBase(reader),
    slot: reader.uint8() as Slot,
    chunkCount: reader.varint(),
    bytes: reader.varint(),
    checksum: reader.uint32(),
  };
}
