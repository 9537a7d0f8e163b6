/**
 * Checks a store's snapshot and log against its metadata, and against what is known to have been synced. LevelDB's own
 * files are parsed by database-files.ts.
 */

import { join } from 'node:path';
import { successor } from '../../../core/raft/index.ts';
import { damaged } from '../../codec/index.ts';
import { dataForeign } from '../data-errors.ts';
import { type DatabaseRecord, metaKey } from '../leveldb/database.ts';
import type { StoredDatabase } from '../leveldb/database-files.ts';
import { decodeMeta, type MetaRecord } from '../leveldb/meta-record.ts';
import { storeMarkOf } from '../log/log-record.ts';
import { readSegments, type StoredLog } from '../log/read-segments.ts';
import { segmentsName } from '../log/segment-file.ts';
import { readSynced } from '../log/synced-mark.ts';
import type { StoredChunk } from '../snapshots/snapshot-slots.ts';
import { verifySnapshot } from './verify-snapshot.ts';

/** The metadata of a verified store, without the bytes of its log and snapshot. */
export interface VerifiedContent {
  readonly meta: MetaRecord;
  readonly log: StoredLog;
  readonly chunks: readonly StoredChunk[];
  /** The keys of chunks left by an unfinished snapshot. */
  readonly leftovers: readonly Uint8Array[];
}

/** What a node's database must have according to node.json: this id, and at least this many writes and batches. */
export interface Expected {
  readonly storeId: string | null;
  readonly writes: number;
  readonly batches: number;
}

export const nothingExpected: Expected = { storeId: null, writes: 0, batches: 0 };

export type DatabaseContent = Pick<StoredDatabase, 'records' | 'logNames'>;

/**
 * Verifies a node's stored metadata, snapshot and log, given its LevelDB records and its folder, `location`.
 * @throws {LetoError} LETO_DATA_DAMAGED; LETO_DATA_FOREIGN for an unknown format version or an unexpected store id
 */
export async function verifyContent(
  location: string,
  database: DatabaseContent,
  expected: Expected,
): Promise<VerifiedContent> {
  const meta = decodeMeta(location, metaRecordIn(database));
  checkStoreId(location, meta.storeId, expected);
  const mark = storeMarkOf(meta.storeId);
  const synced = await readSynced(location, mark);
  // Check for lost LevelDB writes first, because outdated metadata would make intact files look damaged.
  const batches = Math.max(synced.batches, expected.batches);
  if (meta.batches < batches) {
    throw damaged(
      `its database holds only ${meta.batches} of its ${batches} batches: ` +
        `${database.logNames} has lost writes, or a later .log file is missing`,
    );
  }
  const chunkRecords = database.records.filter((record) => !isMeta(record));
  const snapshot = await verifySnapshot(location, meta.snapshot, chunkRecords);
  const log = await readSegments(join(location, segmentsName), mark, meta.start, {
    ...synced,
    records: Math.max(synced.records, expected.writes),
  });
  fitLog(log, meta);
  return { meta, log, ...snapshot };
}

/** @throws {LetoError} LETO_DATA_DAMAGED */
export function metaRecordIn({ records, logNames }: DatabaseContent): Uint8Array {
  const [, record] = records.find(isMeta) ?? [];
  if (!record) throw damaged(`its meta record is missing: ${logNames} has lost writes`);
  return record;
}

function isMeta([key]: DatabaseRecord): boolean {
  return Buffer.compare(key, metaKey) === 0;
}

/** @throws {LetoError} LETO_DATA_FOREIGN */
export function checkStoreId(location: string, found: string, { storeId }: Expected): void {
  if (storeId !== null && found !== storeId)
    throw dataForeign(location, 'is the database of another node');
}

/**
 * Drops compacted entries from the in-memory log, and checks that the rest has no gap and agrees with the snapshot.
 * @throws {LetoError} LETO_DATA_DAMAGED
 */
function fitLog({ runs, hardState }: StoredLog, { base, snapshot }: MetaRecord): void {
  const { index, term } = snapshot.lastIncluded;
  runs.removeUpTo(base.index);
  const firstIndex = runs.first?.firstIndex ?? successor(base.index);
  if (firstIndex > successor(base.index)) {
    throw damaged(`its log has a gap after index ${base.index}`);
  }
  if ((runs.lastIndex ?? base.index) < index) {
    throw damaged(`its log ends before its snapshot at index ${index}`);
  }
  if (term > hardState.currentTerm) {
    throw damaged(`its snapshot has term ${term}, which is later than currentTerm`);
  }
}
