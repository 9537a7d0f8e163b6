/**
 * The version of a segment, with all its records, of a chunk file and of the synced mark. A file of version 1 has no header. A file
 * of any later version begins with the text `leto-version`, its version, and the CRC-32C of both; the numbers
 * are four bytes each, little-endian. Clients decide none of the first four bytes of a file, so no value can pass
 * for a header. The version of the whole folder is in format-version.ts.
 */

import { open } from 'node:fs/promises';
import { crc32c } from '../../../core/base/index.js';
import { dataDamaged, dataOfNewerVersion } from '../data-errors.js';

const fileVersion = 1;
const magic = 'leto-version';
const checksumAt = magic.length + 4;
const headerBytes = checksumAt + 4;

/**
 * Checks that this program can read a file. To the readers of version 1, a later segment would look like a torn
 * write, and a later chunk file like a damaged or an unfinished snapshot.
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
