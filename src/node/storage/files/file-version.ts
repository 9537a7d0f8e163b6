/**
 * The format version of the log files, the snapshot files and synced.mark (which records how far the log is synced). A
 * version 1 file has no header. Later versions start with the text `leto-version`, the version, and the CRC-32C of
 * both, each number as a little-endian uint32. Clients control none of a file's first four bytes, so a stored value
 * cannot be mistaken for a header. format-version.ts has the version of the whole data folder.
 */

import { open } from 'node:fs/promises';
import { crc32c } from '../../../core/base/index.ts';
import { dataDamaged, dataOfNewerVersion } from '../data-errors.ts';

const fileVersion = 1;
const magic = 'leto-version';
const checksumAt = magic.length + 4;
const headerBytes = checksumAt + 4;

/**
 * Rejects a file of a newer format. Without this check, a newer segment would be mistaken for a torn write, and a newer
 * chunk file for a damaged or unfinished snapshot.
 * @throws {LetoError} LETO_DATA_FOREIGN for a newer version, LETO_DATA_DAMAGED for a damaged header
 */
export async function checkFileVersion(path: string): Promise<void> {
  const header = Buffer.alloc(headerBytes);
  const file = await open(path, 'r');
  await file.read(header, 0, headerBytes, 0).finally(() => file.close());
  if (header.toString('latin1', 0, magic.length) !== magic) return;
  const found = header.readUInt32LE(magic.length);
  const isWhole = header.readUInt32LE(checksumAt) === crc32c(header, 0, checksumAt);
  if (isWhole && found > fileVersion) throw dataOfNewerVersion(path, found, fileVersion);
  throw dataDamaged(path, 'its header is invalid');
}
