/**
 * Upgrades format version 1, which kept the log in LevelDB, by copying the log to segment files. A single batch then
 * switches to the copy and deletes the original. Until then the old data is untouched, so an interrupted upgrade simply
 * starts over.
 */

import { join } from 'node:path';
import type { HardState } from '../../../core/raft/index.ts';
import { ByteWriter } from '../../codec/index.ts';
import { deleteFolder, syncFolder } from '../../platform/index.ts';
import type { EncodedRun } from '../log/encoded-run.ts';
import { storeMarkOf } from '../log/log-record.ts';
import { firstStart } from '../log/log-start.ts';
import { readSegments } from '../log/read-segments.ts';
import { createSegments, segmentsName } from '../log/segment-file.ts';
import { SegmentLog } from '../log/segment-log.ts';
import { nothingSynced } from '../log/synced-mark.ts';
import type { DatabaseContent, Expected } from '../verify/verify-content.ts';
import { type BatchOperation, type Database, metaKey } from './database.ts';
import { encodeMeta } from './meta-record.ts';
import { type Version1Content, Version1Log, verifyVersion1 } from './version-1.ts';

/** The upgrade copies the log out of LevelDB in batches of about this size, to keep the number of fsyncs low. */
const recordBytesMin = 1024 * 1024;

/**
 * Upgrades an open database, whose records are `content`, if it has format version 1. Otherwise does nothing.
 * @throws {LetoError} LETO_DATA_DAMAGED when the old log is damaged
 */
export async function upgradeDatabase(
  location: string,
  content: DatabaseContent,
  database: Database,
  expected: Expected,
): Promise<void> {
  const old = await verifyVersion1(location, content, expected);
  if (!old) return;
  const value = await convertLog(old, location);
  const removals = old.runs.map(([key]): BatchOperation => ({ type: 'del', key }));
  await database.batch([...removals, { type: 'put', key: metaKey, value }], { sync: true });
}

/** Copies a version 1 log from LevelDB to segment files. Returns the encoded metadata that points to the copy. */
export async function convertLog(old: Version1Content, location: string): Promise<Uint8Array> {
  const { storeId, writes, snapshot, base } = old.meta;
  // Continue the old store's write counter: a node refuses to start if it is below the count saved in node.json.
  const start = firstStart(writes);
  const folder = join(location, segmentsName);
  await deleteFolder(folder);
  await createSegments(folder);
  syncFolder(location);
  const mark = storeMarkOf(storeId);
  const log = new SegmentLog(folder, mark, await readSegments(folder, mark, start, nothingSynced));
  await copyLog(old, log).finally(() => log.close());
  return encodeMeta(new ByteWriter(), { storeId, batches: 0, snapshot, base, start });
}

/** Copies the hard state and all log entries. */
async function copyLog({ meta, runs: records }: Version1Content, log: SegmentLog): Promise<void> {
  const write = async (hardState: HardState | null, runs: readonly EncodedRun[]) => {
    for (const { file, bytes, position } of await log.append({ hardState, runs })) {
      file.write(bytes, position);
      file.sync();
    }
    log.closeRead();
  };
  await write(meta.hardState, []);
  const reader = new Version1Log(meta);
  let runs: EncodedRun[] = [];
  let bytes = 0;
  for (const [key, record] of records) {
    const run = reader.take(key, record);
    runs.push(run);
    bytes += run.bytes.length;
    if (bytes < recordBytesMin) continue;
    await write(null, runs);
    runs = [];
    bytes = 0;
  }
  if (runs.length > 0) await write(null, runs);
}
