/**
 * Reads the log of format version 1, which was stored in LevelDB: one record per run of consecutive entries, keyed by
 * first and last index, plus a meta record. upgrade.ts converts it to segment files.
 */

import { crc32c } from '../../../core/base/index.ts';
import {
  type Entry,
  type HardState,
  type LogBase,
  type LogIndex,
  noTerm,
  successor,
  type Term,
} from '../../../core/raft/index.ts';
import { ByteReader, damaged, readLogBase, readText, toByteString } from '../../codec/index.ts';
import { decodeRuns, type EncodedRun } from '../log/encoded-run.ts';
import { readHardState } from '../log/hard-state.ts';
import {
  checkStoreId,
  type DatabaseContent,
  type Expected,
  metaRecordIn,
} from '../verify/verify-content.ts';
import { verifySnapshot } from '../verify/verify-snapshot.ts';
import { type DatabaseRecord, metaKey, parseRunKey } from './database.ts';
import { openMeta, readSnapshot, type SnapshotMeta } from './meta-record.ts';

const checksumBytes = 4;

interface Version1Meta {
  readonly storeId: string;
  /** The number of writes since the store was created. */
  readonly writes: number;
  readonly hardState: HardState;
  readonly snapshot: SnapshotMeta;
  readonly base: LogBase;
  /** The checksum of the last compacted log record, or 0. The next record's checksum is chained from it. */
  readonly baseChecksum: number;
  readonly lastIndex: LogIndex;
  /** The running checksum after the last log record. Equals `baseChecksum` if the log is empty. */
  readonly logChecksum: number;
}

/** The records of a verified database of format version 1. */
export interface Version1Content {
  readonly meta: Version1Meta;
  readonly runs: readonly DatabaseRecord[];
  readonly chunks: readonly DatabaseRecord[];
}

/**
 * Verifies a database of format version 1. Returns null if it has another version.
 * @throws {LetoError} LETO_DATA_DAMAGED, or LETO_DATA_FOREIGN for another store
 */
export async function verifyVersion1(
  location: string,
  database: DatabaseContent,
  expected: Expected,
): Promise<Version1Content | null> {
  const reader = openMeta(metaRecordIn(database));
  if (reader.uint8() !== 1) return null;
  const meta = readVersion1Meta(reader);
  checkStoreId(location, meta.storeId, expected);
  if (meta.writes < expected.writes) {
    const counts = `${meta.writes} of its ${expected.writes} writes`;
    throw damaged(`it holds only ${counts}: ${database.logNames} has lost some`);
  }
  const runs = database.records.filter(([key]) => Buffer.compare(key, metaKey) < 0);
  const chunks = database.records.slice(runs.length + 1);
  const log = new Version1Log(meta);
  for (const [key, record] of runs) log.take(key, record);
  log.end();
  await verifySnapshot(location, meta.snapshot, chunks);
  return { meta, runs, chunks };
}

/** Reads what follows the version in the meta record. */
function readVersion1Meta(reader: ByteReader): Version1Meta {
  return {
    storeId: readText(reader),
    writes: reader.varint(),
    hardState: readHardState(reader),
    snapshot: readSnapshot(reader),
    base: readLogBase(reader),
    baseChecksum: reader.uint32(),
    lastIndex: reader.varint() as LogIndex,
    logChecksum: reader.uint32(),
  };
}

/**
 * Verifies a log of format version 1: all checksums, that no index is missing after the last compacted entry, that
 * terms never decrease or exceed currentTerm, and that the log matches the store's metadata. The first record may
 * include compacted entries. Call `take` for each record in order, then `end`.
 * @throws {LetoError} LETO_DATA_DAMAGED, from `take` and `end`
 */
export class Version1Log {
  readonly #meta: Version1Meta;
  #isFirst = true;
  #lastIndex: LogIndex;
  #lastTerm: Term;
  #checksum: number;

  constructor(meta: Version1Meta) {
    this.#meta = meta;
    this.#lastIndex = meta.base.index;
    this.#lastTerm = meta.base.term;
    this.#checksum = meta.baseChecksum;
  }

  /** Verifies the next LevelDB record of the Raft log, and returns the log entries in it, still encoded. */
  take(key: Uint8Array, record: Uint8Array): EncodedRun {
    const { firstIndex, lastIndex } = parseRunKey(key);
    const { base } = this.#meta;
    if (this.#isFirst && firstIndex <= base.index && lastIndex > base.index) {
      this.#lastIndex = (firstIndex - 1) as LogIndex;
      this.#lastTerm = noTerm;
    }
    this.#isFirst = false;
    if (firstIndex !== successor(this.#lastIndex)) {
      throw damaged(`its log has a gap after index ${this.#lastIndex}`);
    }
    const bytes = toByteString(this.#checkRecord(record));
    for (const entry of decodeRuns(bytes)) this.#takeEntry(entry);
    if (this.#lastIndex !== lastIndex) throw damaged('a record of its log has the wrong key');
    return { firstIndex, lastIndex, lastTerm: this.#lastTerm, bytes };
  }

  /** Verifies and strips a record's checksum, which is chained from that of the previous record. */
  #checkRecord(record: Uint8Array): Uint8Array<ArrayBuffer> {
    const end = record.length - checksumBytes;
    if (end <= 0) throw damaged('a record of the log is cut short');
    this.#checksum = crc32c(record, 0, end, this.#checksum);
    if (new ByteReader(record.subarray(end)).uint32() !== this.#checksum) {
      throw damaged('the checksum of a record of the log is wrong');
    }
    return new Uint8Array(record.subarray(0, end));
  }

  #takeEntry({ index, term }: Entry): void {
    if (index !== successor(this.#lastIndex)) throw damaged(`its log has a gap at index ${index}`);
    if (term < this.#lastTerm) throw damaged(`the term decreases in its log at index ${index}`);
    for (const point of [this.#meta.base, this.#meta.snapshot.lastIncluded]) {
      if (index === point.index && term !== point.term) {
        throw damaged(
          `its log has term ${term} at index ${index}, but its snapshot has ${point.term}`,
        );
      }
    }
    this.#lastIndex = index;
    this.#lastTerm = term;
  }

  end(): void {
    const { hardState, snapshot, base, lastIndex, logChecksum } = this.#meta;
    if (this.#lastIndex !== lastIndex || this.#checksum !== logChecksum) {
      throw damaged(`its log was written up to index ${lastIndex}, but some writes are missing`);
    }
    if (this.#lastTerm > hardState.currentTerm) {
      throw damaged(`its log has term ${this.#lastTerm}, which is later than currentTerm`);
    }
    if (base.index > snapshot.lastIncluded.index || lastIndex < snapshot.lastIncluded.index) {
      throw damaged(`its log does not fit its snapshot at index ${snapshot.lastIncluded.index}`);
    }
  }
}
