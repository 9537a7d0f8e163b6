/**
 * Checks the files of a database before LevelDB opens it: their versions first, then LevelDB's own formats. What
 * they hold is checked after that, by verify-content.ts.
 */

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ByteString } from '../base/index.js';
import { damaged, toBuffer, toByteString } from '../codec/index.js';
import { chunkFileNames } from './chunk-files.js';
import { dataDamaged, toDataError } from './data-errors.js';
import { metaKey } from './database.js';
import { checkFileVersion } from './file-version.js';
import { checkMetaVersion } from './meta-record.js';
import { listSegmentNames, segmentsName } from './segment-file.js';
import { checkTable } from './table-file.js';
import { WriteAheadLogScan } from './write-ahead-log.js';

/**
 * Checks the files at `location` and changes none. This must precede the opening, because LevelDB
 * mistakes many kinds of damage for an older or empty database, and deletes files accordingly. It also rewrites
 * the files of a sound database, which must not happen to those of a newer version.
 * @throws {LetoError} LETO_DATA_FOREIGN for a newer version, LETO_DATA_DAMAGED, or LETO_DATA_UNWRITABLE when a
 * file cannot be read
 */
export async function checkDatabaseFiles(location: string): Promise<void> {
  const names = (await readdir(location)).sort();
  await checkFileVersions(location);
  const onRecord = (key: ByteString, value: ByteString) => {
    if (key === toByteString(metaKey)) checkMetaVersion(location, toBuffer(value));
  };
  const logs = names.filter((name) => name.endsWith('.log'));
  const scan = new WriteAheadLogScan(onRecord);
  for (const name of logs) {
    await checkFile(join(location, name), async (path) => {
      scan.take(await readFile(path));
      if (scan.hasHole) throw damaged('it holds a damaged write with later writes after it');
    });
  }
  for (const name of names.filter((name) => name.endsWith('.ldb'))) {
    await checkFile(join(location, name), async (path) =>
      checkTable(await readFile(path), onRecord),
    );
  }
  if (!names.includes('CURRENT')) throw dataDamaged(location, 'its file CURRENT is missing');
  if (logs.length === 0) throw dataDamaged(location, 'its .log file is missing');
}

/** Files that are not in use count too, since this program would delete them or write over them. */
async function checkFileVersions(location: string): Promise<void> {
  for (const name of chunkFileNames) await checkFile(join(location, name), checkFileVersion);
  await checkFile(join(location, segmentsName), async (folder) => {
    for (const name of await listSegmentNames(folder)) {
      await checkFile(join(folder, name), checkFileVersion);
    }
  });
}

async function checkFile(path: string, check: (path: string) => Promise<void>): Promise<void> {
  try {
    await check(path);
  } catch (error) {
    // A file that the data needs is missed later. Another process that deletes one meanwhile holds the lock
    // that LevelDB asks for next.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return;
    throw toDataError(path, error);
  }
}
