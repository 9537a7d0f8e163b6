/**
 * The LevelDB database of a node, which holds snapshots and the meta record: its keys and how it is
 * opened. The values are in meta-record.ts and snapshot-chunk.ts.
 */

import { join } from 'node:path';
import type { Level } from 'level';
import { type ByteString, LetoError, thrownMessage } from '../../../core/base/index.ts';
import type { LogIndex } from '../../../core/raft/index.ts';
import { damaged } from '../../codec/index.ts';
import {
  isDescriptorShortage,
  makePrivate,
  nativePathLengthMax,
  retryWhileHeld,
} from '../../platform/index.ts';
import { levelDbMissing, toDataError } from '../data-errors.ts';

/**
 * The first byte of a LevelDB key gives its kind. The key of a snapshot chunk continues with its slot (0 or 1;
 * snapshots alternate) and chunk number. The key of a group of log entries (a run; format version 1 only) continues
 * with its first and last index. Numbers are big-endian, so that keys sort in log and snapshot order.
 */
const runKind = 1;
const metaKind = 2;
const chunkKind = 3;

/** The folder of the database, inside the data folder of a node. */
export const databaseName = 'raft-log';

/** The number of bytes that LevelDB reads ahead in an iteration. */
export const readAheadBytes = 256 * 1024;

export type Database = Level<Uint8Array, Uint8Array>;

export type BatchOperation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array };

export type DatabaseRecord = readonly [key: Uint8Array, value: Uint8Array];

/** Called for each record in a file. A null value is a deletion. For each key, the highest sequence number wins. */
export type RecordVisitor = (key: ByteString, sequence: number, value: Uint8Array | null) => void;

/** One slot holds the current snapshot while the next snapshot is written to the other. */
export type Slot = 0 | 1;

/** The key of the store's metadata. Log entries of format version 1 sort before it, and snapshot chunks after it. */
export const metaKey: Uint8Array = Uint8Array.of(metaKind);

interface IndexRange {
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
}

/** @throws {LetoError} LETO_DATA_DAMAGED if `bytes` is not the LevelDB key of a batch of log entries */
export function parseRunKey(bytes: Uint8Array): IndexRange {
  if (bytes.length !== 17 || bytes[0] !== runKind) throw damaged('it holds an unknown record');
  const key = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return {
    firstIndex: Number(key.readBigUInt64BE(1)) as LogIndex,
    lastIndex: Number(key.readBigUInt64BE(9)) as LogIndex,
  };
}

interface ChunkLocation {
  readonly slot: Slot;
  readonly number: number;
}

export function chunkKey({ slot, number }: ChunkLocation): Uint8Array {
  const key = Buffer.alloc(6);
  key[0] = chunkKind;
  key[1] = slot;
  key.writeUInt32BE(number, 2);
  return key;
}

/** @throws {LetoError} LETO_DATA_DAMAGED if `bytes` is not the key of a snapshot chunk */
export function parseChunkKey(bytes: Uint8Array): ChunkLocation {
  const [kind, slot] = bytes;
  const isKnown = bytes.length === 6 && kind === chunkKind && (slot === 0 || slot === 1);
  if (!isKnown) throw damaged('it holds an unknown record');
  return { slot, number: new DataView(bytes.buffer, bytes.byteOffset).getUint32(2) };
}

/**
 * Loads LevelDB on first use, because the nodes' threads import this module too but never open a database.
 * @throws {LetoError} LETO_LEVELDB_MISSING, or LETO_DATA_UNWRITABLE for `folder` when too many files are open
 */
export async function loadLevelDb(folder: string): Promise<typeof Level> {
  try {
    return (await import('level')).Level;
  } catch (error) {
    throw isDescriptorShortage(error) ? toDataError(folder, error) : levelDbMissing(error);
  }
}

/**
 * Opens the database at `location`. Without `createIfMissing: false`, LevelDB would create an empty
 * database in a folder that has lost its files.
 */
export async function openDatabase(
  location: string,
  options: { readonly createIfMissing: boolean },
): Promise<Database> {
  const LevelDb = await loadLevelDb(location);
  checkPathLength(location);
  const database: Database = new LevelDb(location, {
    ...options,
    // Our own table parser (`readTable`) cannot decompress.
    compression: false,
    keyEncoding: 'view',
    valueEncoding: 'view',
  });
  await retryWhileHeld(() => database.open(), isFileHeld);
  // LevelDB obeys only the umask, which the library cannot set. The folder also covers the files that it adds later.
  makePrivate(location);
  return database;
}

/** Rejects a path that is too long, which LevelDB would misreport as a held lock. */
function checkPathLength(location: string): void {
  const excess = join(location, 'MANIFEST-000000').length - nativePathLengthMax;
  if (excess <= 0) return;
  const reason = `the path is ${excess} characters too long for LevelDB on this system`;
  throw new LetoError(
    'LETO_DATA_UNWRITABLE',
    `cannot use ${location}: ${reason}; choose a data folder with a shorter path`,
  );
}

/** True if a LevelDB error means that another program holds a file. Windows localizes all but the message's prefix. */
function isFileHeld(error: unknown): boolean {
  return /^IO error: (RenameFile|LockFile) /.test(thrownMessage((error as Error).cause));
}
