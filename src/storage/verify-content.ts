/**
 * Checks the content of an open database and of the segments against its meta record. The files of
 * the database are checked before, by database-files.ts; the identity beside it by data-folder.ts.
 */

import { join } from 'node:path';
import { damaged } from '../codec/index.js';
import { successor } from '../raft/index.js';
import { type Database, metaKey, readAheadBytes } from './database.js';
import { storeMarkOf } from './log-record.js';
import { decodeMeta, type MetaRecord } from './meta-record.js';
import { readSegments, type StoredLog } from './read-segments.js';
import { segmentsName } from './segment-file.js';
import type { StoredChunk } from './snapshot-slots.js';
import { SnapshotVerifier } from './verify-snapshot.js';

/** The content of sound data, without the bytes of its log and its snapshot. */
export interface VerifiedContent {
  readonly meta: MetaRecord;
  readonly log: StoredLog;
  /** The chunks of the snapshot in force. */
  readonly chunks: readonly StoredChunk[];
}

/**
 * Reads the whole database, record by record, and the other files of `location`. `leftovers` are the
 * chunk keys of a snapshot that was not written to its end.
 * @throws {LetoError} LETO_DATA_DAMAGED, or LETO_DATA_FOREIGN for an unknown format version
 */
export async function verifyContent(
  location: string,
  database: Database,
): Promise<VerifiedContent & { leftovers: readonly Uint8Array[] }> {
  const record = await database.get(metaKey);
  if (record === undefined) throw damaged('its meta record is missing');
  const meta = decodeMeta(location, record);
  const snapshot = new SnapshotVerifier(meta.snapshot);
  const options = { highWaterMarkBytes: readAheadBytes };
  for await (const [key, value] of database.iterator(options)) {
    if (key.length !== metaKey.length || key[0] !== metaKey[0]) snapshot.take(key, value);
  }
  await snapshot.end(location);
  const log = await readSegments(
    join(location, segmentsName),
    storeMarkOf(meta.storeId),
    meta.start,
  );
  fitLog(log, meta);
  return { meta, log, chunks: snapshot.chunks, leftovers: snapshot.leftovers };
}

/**
 * Removes the entries up to the base from the log, and checks that the rest fits the base and the
 * snapshot.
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
