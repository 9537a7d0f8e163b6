/** Opens the files of a store for disk-store.ts: checks them, takes LevelDB's lock, and cleans up after a crash. */

import { truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { deleteFile, isDiskFull, isFlushing } from '../platform/index.ts';
import { syncPath } from './files/blocking-file.ts';
import { type Database, metaKey, openDatabase, readAheadBytes } from './leveldb/database.ts';
import { logPathsIn, type StoredDatabase } from './leveldb/database-files.ts';
import { restoreLogs } from './leveldb/log-link.ts';
import { upgradeDatabase } from './leveldb/upgrade.ts';
import { storeMarkOf } from './log/log-record.ts';
import { eraseTrailers, hasGrown } from './log/read-segments.ts';
import { segmentPath, segmentsName, syncSegments } from './log/segment-file.ts';
import { SegmentLog } from './log/segment-log.ts';
import { SyncedMark } from './log/synced-mark.ts';
import { chunkFileNames } from './snapshots/chunk-files.ts';
import { otherSlot } from './snapshots/snapshot-slots.ts';
import { StoreContent } from './snapshots/store-content.ts';
import { inspectUnlocked } from './verify/inspect-store.ts';
import {
  type Expected,
  metaRecordIn,
  nothingExpected,
  type VerifiedContent,
  verifyContent,
} from './verify/verify-content.ts';

interface OpenContent {
  readonly content: StoreContent;
  readonly log: SegmentLog;
}

export interface OpenStore extends OpenContent {
  readonly database: Database;
  readonly mark: SyncedMark;
}

/** Verifies and opens a store, upgrading it from format version 1 if needed. Damaged data is left untouched. */
export async function openStore(location: string, expected: Expected): Promise<OpenStore> {
  const { database: stored, content: inspected } = await inspectUnlocked(location, expected);
  const database = await openSoundDatabase(location, stored).catch(async (error) => {
    // LevelDB takes its lock before it writes, so this error also proves that no other process uses the files.
    if (isDiskFull(error)) await deleteSpareFiles(location, expected);
    throw error;
  });
  try {
    if (!inspected) await upgradeDatabase(location, await recordsOf(database), database, expected);
    const isCurrent = inspected && (await isUnchanged(location, database, stored, inspected));
    const verified = isCurrent
      ? inspected
      : await verifyContent(location, await recordsOf(database), expected);
    if (verified.log.end.number > 0) syncSegments(join(location, segmentsName), verified.log);
    const mark = new SyncedMark(location, storeMarkOf(verified.meta.storeId));
    try {
      return { ...(await takeContent(location, database, verified, mark)), database, mark };
    } catch (error) {
      mark.close();
      throw error;
    }
  } catch (error) {
    await database.close();
    throw error;
  }
}

/** Reads the content of an open store again. */
export async function reopenContent(
  location: string,
  database: Database,
  mark: SyncedMark,
): Promise<OpenContent> {
  const verified = await verifyContent(location, await recordsOf(database), nothingExpected);
  return takeContent(location, database, verified, mark);
}

/** Opens a verified database. If LevelDB rejects a MANIFEST torn by a power loss, truncates it and retries. */
async function openSoundDatabase(location: string, stored: StoredDatabase): Promise<Database> {
  restoreLogs(location, stored.logs);
  try {
    return await openDatabase(location, { createIfMissing: false });
  } catch (error) {
    if ((error as { cause?: { code?: unknown } }).cause?.code !== 'LEVEL_CORRUPTION') throw error;
    await truncate(stored.manifestPath, stored.manifest.wholeBytes);
    return openDatabase(location, { createIfMissing: false });
  }
}

async function recordsOf(database: Database) {
  const records = await database.iterator({ highWaterMarkBytes: readAheadBytes }).all();
  return { records, logNames: 'its .log file' };
}

/**
 * True if the store is unchanged since it was verified. Verification runs before LevelDB's lock is taken, so a process
 * that ignores our own lock on the folder could have written in between.
 */
async function isUnchanged(
  location: string,
  database: Database,
  stored: StoredDatabase,
  { meta, log }: VerifiedContent,
): Promise<boolean> {
  const record = await database.get(metaKey);
  if (!record || Buffer.compare(record, metaRecordIn(stored)) !== 0) return false;
  return !hasGrown(join(location, segmentsName), storeMarkOf(meta.storeId), log);
}

/** Cleans up after any unfinished write or snapshot, and builds the store's in-memory state. */
async function takeContent(
  location: string,
  database: Database,
  verified: VerifiedContent,
  { checkPlace }: SyncedMark,
): Promise<OpenContent> {
  checkPlace();
  const removals = verified.leftovers.map((key) => ({ type: 'del' as const, key }));
  eraseTrailers(join(location, segmentsName), verified.log);
  await deleteSpareSnapshot(location, verified);
  if (removals.length > 0) await database.batch(removals, { sync: isFlushing() });
  const { storeId } = verified.meta;
  return {
    content: new StoreContent(verified),
    log: new SegmentLog(
      join(location, segmentsName),
      storeMarkOf(storeId),
      verified.log,
      checkPlace,
    ),
  };
}

/** Snapshots alternate between two files. The one not in use holds an old or unfinished snapshot. */
function deleteSpareSnapshot(location: string, { meta }: VerifiedContent): Promise<void> {
  return deleteFile(join(location, chunkFileNames[otherSlot(meta.snapshot.slot)]));
}

async function deleteSpareFiles(location: string, expected: Expected): Promise<void> {
  // The meta record says which files are spare, so it must be current and durable. The last owner of the data may have
  // written one since the first inspection, and may have died before syncing it.
  const { content: verified } = await inspectUnlocked(location, expected);
  if (!verified) return;
  for (const path of logPathsIn(location)) syncPath(path);
  await deleteSpareSnapshot(location, verified);
  for (const { number } of [...verified.log.obsolete, ...verified.log.unused])
    await deleteFile(segmentPath(join(location, segmentsName), number));
}
