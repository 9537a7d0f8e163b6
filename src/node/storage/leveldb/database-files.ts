/**
 * Parses a LevelDB database directly from its files. LevelDB mistakes many kinds of corruption for an older or empty
 * database, and rewrites and deletes files on every open, so we let it open only data that has passed all checks.
 * verify-content.ts checks the contents of the records.
 *
 * Letting LevelDB check a copy would need a temporary folder, and LevelDB's errors do not say which file is damaged.
 */

import { readdirSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type ByteString, conversionAdvice } from '../../../core/base/index.ts';
import { damaged, toBuffer, toByteString } from '../../codec/index.ts';
import { dataDamaged, toReadError } from '../data-errors.ts';
import { checkFileVersion } from '../files/file-version.ts';
import { listSegmentNames, segmentsName } from '../log/segment-file.ts';
import { markName, nothingSynced, readSynced } from '../log/synced-mark.ts';
import { chunkFileNames } from '../snapshots/chunk-files.ts';
import { type DatabaseRecord, metaKey, type RecordVisitor } from './database.ts';
import { logNameOf, logsFrom } from './log-link.ts';
import { type Manifest, readManifest } from './manifest-file.ts';
import { checkMetaVersion } from './meta-record.ts';
import { readTable } from './table-file.ts';
import { visitWrite, WriteAheadLogScan } from './write-ahead-log.ts';

/** The contents of a database, as LevelDB would see them on opening it. */
export interface StoredDatabase {
  /** Sorted by key. */
  readonly records: readonly DatabaseRecord[];
  /** The names of the write-ahead log files, for error messages. */
  readonly logNames: string;
  /** The same names, for `restoreLogs`. */
  readonly logs: readonly string[];
  readonly manifestPath: string;
  readonly manifest: Manifest;
}

/**
 * Reads the database at `location`, and changes no file.
 * @throws {LetoError} LETO_DATA_FOREIGN for a newer version, LETO_DATA_DAMAGED, or LETO_DATA_UNWRITABLE when a
 * file cannot be read
 */
export async function readDatabase(location: string): Promise<StoredDatabase> {
  await checkFileVersions(location);
  const names = await readdir(location);
  if (!names.includes('CURRENT')) throw dataDamaged(location, 'its file CURRENT is missing');
  const manifestName = await readAs(join(location, 'CURRENT'), readCurrent);
  checkPresent(location, names, manifestName, 'CURRENT');
  const manifestPath = join(location, manifestName);
  const manifest = await readAs(manifestPath, readManifest);
  const latest = new LatestRecords(location);
  for (const [number, bytes] of manifest.tables) {
    const name = fileName(number, '.ldb');
    checkPresent(location, names, name, manifestName);
    await readAs(join(location, name), (table) => readTable(table, bytes, latest.take));
  }
  const logs = logsFrom(manifest.logNumber, names);
  checkPresent(location, logs.map(logNameOf), fileName(manifest.logNumber, '.log'), manifestName);
  const scan = new WriteAheadLogScan((write) => visitWrite(write, latest.take));
  // Only data without a sound synced.mark, which counts the batches, needs a search for those after a damaged one.
  const searches = (await readSynced(location)) === nothingSynced;
  for (const name of logs) await readAs(join(location, name), (log) => scan.take(log, searches));
  return { records: latest.sorted(), logNames: logs.join(' or '), logs, manifestPath, manifest };
}

/** Lists the write-ahead logs. An open database always has one. */
export function logPathsIn(location: string): string[] {
  return logsFrom(0, readdirSync(location)).map((name) => join(location, name));
}

/** True if LevelDB's write-ahead log was deleted, and its link too. False if that cannot be found out. */
export function lacksLog(location: string): boolean {
  try {
    // A single listing may miss both files while LevelDB replaces its log.
    return logPathsIn(location).length === 0 && logPathsIn(location).length === 0;
  } catch {
    return false;
  }
}

/** Keeps the latest version of each record. */
class LatestRecords {
  readonly #location: string;
  readonly #versions = new Map<ByteString, { sequence: number; value: Uint8Array | null }>();

  constructor(location: string) {
    this.#location = location;
  }

  readonly take: RecordVisitor = (key, sequence, value) => {
    if (value && key === toByteString(metaKey)) checkMetaVersion(this.#location, value);
    const known = this.#versions.get(key);
    if (!known || known.sequence < sequence) this.#versions.set(key, { sequence, value });
  };

  sorted(): DatabaseRecord[] {
    return [...this.#versions]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([key, { value }]): DatabaseRecord[] => (value ? [[toBuffer(key), value]] : []));
  }
}

function readCurrent(file: Buffer): string {
  const [, name] = /^(MANIFEST-\d+)\n$/.exec(toByteString(file)) ?? [];
  if (name !== undefined) return name;
  throw damaged(`it names no MANIFEST; ${conversionAdvice}`);
}

function fileName(number: number, ending: string): string {
  return `${number}`.padStart(6, '0') + ending;
}

/**
 * Throws if the file `name` is missing although LevelDB's CURRENT or MANIFEST file (`list`) refers to it. The error
 * names both files, because a truncated manifest may still refer to a file that was rightly deleted.
 */
function checkPresent(location: string, names: readonly string[], name: string, list: string) {
  if (!names.includes(name))
    throw dataDamaged(location, `${name} is missing, or ${list}, which names it, is wrong`);
}

async function readAs<T>(path: string, parse: (file: Buffer) => T): Promise<T> {
  try {
    return parse(await readFile(path));
  } catch (error) {
    throw toReadError(path, error);
  }
}

/** Throws if any log or snapshot file, even an unused one, has a newer format, so that we never destroy its data. */
async function checkFileVersions(location: string): Promise<void> {
  for (const name of [...chunkFileNames, markName])
    await checkIfPresent(join(location, name), checkFileVersion);
  await checkIfPresent(join(location, segmentsName), async (folder) => {
    for (const name of await listSegmentNames(folder)) {
      await checkIfPresent(join(folder, name), checkFileVersion);
    }
  });
}

async function checkIfPresent(path: string, check: (path: string) => Promise<void>): Promise<void> {
  try {
    await check(path);
  } catch (error) {
    // If the missing file is required, a later check reports it.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return;
    throw toReadError(path, error);
  }
}
