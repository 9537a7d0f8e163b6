/** Entries, writes, snapshots and data folders for the storage tests. */

import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ByteString } from '../../../src/core/base/bytes.ts';
import { crc32c, crc32cOfString } from '../../../src/core/base/crc.ts';
import {
  type Entry,
  type HardState,
  type LogBase,
  type LogIndex,
  nodeId,
  type Persist,
  type SnapshotChunk,
  type SnapshotInstall,
  type Term,
} from '../../../src/core/raft/index.ts';
import { isWindows } from '../../../src/node/platform/system.ts';
import { DataFolder, type DataOptions } from '../../../src/node/storage/data-folder.ts';
import { databaseName } from '../../../src/node/storage/leveldb/database.ts';
import { segmentPath, segmentsName } from '../../../src/node/storage/log/segment-file.ts';
import { markName } from '../../../src/node/storage/log/synced-mark.ts';

/** Returns `count` entries from `first` on, whose data is index and term followed by `pad`. */
export function entries(first: number, count: number, term: number, pad: ByteString = ''): Entry[] {
  return Array.from({ length: count }, (_, at) => ({
    index: (first + at) as LogIndex,
    term: term as Term,
    kind: 'command',
    data: `${first + at}:${term}${pad}`,
  }));
}

export function hardState(currentTerm: number, votedFor: string | null = null): HardState {
  return {
    currentTerm: currentTerm as Term,
    votedFor: votedFor === null ? null : nodeId(votedFor),
  };
}

/** Returns a write without a snapshot. */
export function logWrite(state: HardState | null, log: readonly Entry[]): Persist {
  return { hardState: state, entries: log, snapshot: null };
}

/**
 * Returns a log position (index, term and membership). The membership depends on the index, so a test notices if two
 * positions are mixed up.
 */
export function point(index: number, term: number): LogBase {
  const configuration = { voters: [nodeId(`n${index}`), nodeId('n2')], learners: [nodeId('n9')] };
  return { index: index as LogIndex, term: term as Term, configuration };
}

/** Returns the chunks of a snapshot whose bytes are `pieces`. */
export function chunksOf(pieces: readonly ByteString[]): SnapshotChunk[] {
  let checksum = 0;
  return pieces.map((data, number) => {
    checksum = crc32cOfString(data, checksum);
    return { number, data, checksum, isLast: number === pieces.length - 1 };
  });
}

/**
 * Returns the writes that store a snapshot, one per chunk. The log is kept from `base` on, or discarded if there is no
 * `base`.
 */
export function snapshotWrites(
  snapshot: LogBase,
  pieces: readonly ByteString[],
  base?: LogBase,
): Persist[] {
  const install: SnapshotInstall = {
    snapshot,
    base: base ?? snapshot,
    keepsLog: base !== undefined,
  };
  return chunksOf(pieces).map((chunk) => ({
    hardState: null,
    entries: [],
    snapshot: { chunks: [chunk], install: chunk.isLast ? install : null },
  }));
}

export function dataOptions(folder: string, changes: Partial<DataOptions> = {}): DataOptions {
  return {
    folder,
    clusterId: 'c1',
    nodeId: 'n1',
    voters: ['n1', 'n2', 'n3'],
    isNew: true,
    ...changes,
  };
}

/** Opens the data, lets `use` work with it, and closes it cleanly. */
export async function withData<T>(
  options: DataOptions,
  use: (data: DataFolder) => Promise<T>,
): Promise<T> {
  const data = await DataFolder.open(options);
  try {
    return await use(data);
  } finally {
    await data.close();
  }
}

/** Returns the path of a segment of the log in a data folder. */
export function segmentIn(folder: string, number: number): string {
  return segmentPath(join(folder, databaseName, segmentsName), number);
}

/** Returns the path of the file in a data folder that records how many writes have been synced. */
export function markIn(folder: string): string {
  return join(folder, databaseName, markName);
}

/**
 * Call this before a write. It saves the file that counts synced writes, and the returned function puts that file into
 * a later copy of the folder. The copy then looks as if the node had crashed during the write.
 */
export function beforeWrite(folder: string): (image: string) => string {
  const mark = readFileSync(markIn(folder));
  return (image) => {
    writeFileSync(markIn(image), mark);
    return image;
  };
}

/**
 * Copies the files as a kill at this moment would leave them. The log renames and deletes segments
 * in the background, so the copy starts over if that happens meanwhile.
 */
export function crashImage(folder: string, image: string): string {
  for (;;) {
    const names = namesIn(folder);
    let failure: unknown = null;
    try {
      cpSync(folder, image, { recursive: true, filter: isReadable });
    } catch (error) {
      failure = error;
    }
    if (namesIn(folder) === names) {
      if (failure) throw failure;
      return image;
    }
    rmSync(image, { recursive: true, force: true });
  }
}

function namesIn(folder: string): string {
  return readdirSync(folder, { recursive: true }).sort().join();
}

/** Lists each file with its time, mode, size and digest. */
export function fileListing(folder: string, { hasTimes = true } = {}): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .map(({ parentPath, name }) => join(parentPath, name))
    .sort()
    .map((path) => {
      const { mtimeMs, mode, size } = statSync(path);
      const isFile = statSync(path).isFile() && isReadable(path);
      const digest = isFile ? createHash('sha256').update(readFileSync(path)).digest('hex') : '';
      return [path, hasTimes ? mtimeMs : '', mode, size, digest].join(' ');
    });
}

/** On Windows, LevelDB's LOCK file cannot be read while the database is open. It holds no data. */
export function isReadable(path: string): boolean {
  return !(isWindows && path.endsWith('LOCK'));
}

/** Changes fields in the JSON line at the start of a file, and updates its checksum. */
export function replaceFields(path: string, change: object): void {
  const text = readFileSync(path, 'latin1');
  const end = text.indexOf('\n');
  const { checksum: _, ...known } = JSON.parse(text.slice(0, end));
  const content = { ...known, ...change };
  const checksum = crc32c(Buffer.from(JSON.stringify(content)));
  writeFileSync(path, JSON.stringify({ ...content, checksum }) + text.slice(end), 'latin1');
}
