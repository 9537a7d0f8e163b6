/**
 * Upgrades the data of format version 1, which kept the log in the database, by copying the log to
 * segments. One batch makes the copy count and deletes the original. Until then the old data is
 * untouched, and an interrupted upgrade begins anew.
 */

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ByteWriter } from '../codec/index.js';
import type { HardState } from '../raft/index.js';
import { type BatchOperation, type Database, metaKey, readAheadBytes } from './database.js';
import type { EncodedRun } from './encoded-run.js';
import { FaultyDisk } from './faulty-disk.js';
import { storeMarkOf } from './log-record.js';
import { firstStart } from './log-start.js';
import { encodeMeta, openMeta } from './meta-record.js';
import { readSegments } from './read-segments.js';
import { createSegments, segmentsName } from './segment-file.js';
import { SegmentLog } from './segment-log.js';
import { readVersion1Meta, Version1Log, type Version1Meta } from './version-1.js';

/** Runs are copied in records of about this size, because each record costs a sync. */
const recordBytesMin = 1024 * 1024;

/**
 * Upgrades a database of format version 1. Returns false for any other, which is left as it is.
 * @throws {LetoError} LETO_DATA_DAMAGED when the old log is damaged
 */
export async function upgradeDatabase(location: string, database: Database): Promise<boolean> {
  const record = await database.get(metaKey);
  if (record === undefined) return false;
  const reader = openMeta(record);
  if (reader.uint8() !== 1) return false;
  const meta = readVersion1Meta(reader);
  const { storeId, writes, snapshot, base } = meta;
  // The records go on from the old number of writes, which the identity knows.
  const start = firstStart(writes);
  const folder = join(location, segmentsName);
  await rm(folder, { recursive: true, force: true });
  await createSegments(folder);
  const mark = storeMarkOf(storeId);
  const log = new SegmentLog(folder, mark, await readSegments(folder, mark, start));
  const removals = await copyLog(database, meta, log).finally(() => log.close());
  const value = encodeMeta(new ByteWriter(), { storeId, batches: 0, snapshot, base, start });
  removals.push({ type: 'put', key: metaKey, value });
  await database.batch(removals, { sync: true });
  return true;
}

/** Copies the hard state and all runs. Returns the operations that delete the runs. */
async function copyLog(
  database: Database,
  meta: Version1Meta,
  log: SegmentLog,
): Promise<BatchOperation[]> {
  const disk = new FaultyDisk(database);
  const write = async (hardState: HardState | null, runs: readonly EncodedRun[]) =>
    disk.write(await log.append({ hardState, runs }));
  await write(meta.hardState, []);
  const verifier = new Version1Log(meta);
  const removals: BatchOperation[] = [];
  let runs: EncodedRun[] = [];
  let bytes = 0;
  for await (const [key, record] of database.iterator({
    lt: metaKey,
    highWaterMarkBytes: readAheadBytes,
  })) {
    const run = verifier.take(key, record);
    removals.push({ type: 'del', key });
    runs.push(run);
    bytes += run.bytes.length;
    if (bytes < recordBytesMin) continue;
    await write(null, runs);
    runs = [];
    bytes = 0;
  }
  if (runs.length > 0) await write(null, runs);
  verifier.end();
  return removals;
}
