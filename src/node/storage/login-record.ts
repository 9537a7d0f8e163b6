/**
 * The file `login.json`, which records that a node's clients needed a password or a certificate. It holds only that
 * fact. It lies in the database's folder, so that it is created, moved and deleted with the data.
 *
 * It is written in place, because a file that cannot be parsed counts as the strictest one. The calls block, but they
 * write only when a password or TLS is turned on or off.
 */

import { readFileSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { jsonFields } from '../../core/base/index.ts';
import type { LoginKind } from '../../core/control/index.ts';
import { isMissing, syncFolder } from '../platform/index.ts';
import { dataOfNewerVersion, toDataError } from './data-errors.ts';
import { BlockingFile } from './files/blocking-file.ts';

export const loginRecordName = 'login.json';
const formatVersion = 1;

/**
 * Returns what clients needed for the data whose database is at `location`. Null if they needed nothing.
 * @throws {LetoError} LETO_DATA_FOREIGN for a newer version, or when the file cannot be read
 */
export function readLogin(location: string): LoginKind | null {
  const path = join(location, loginRecordName);
  try {
    const { formatVersion: found, login } = jsonFields(readFileSync(path, 'utf8'));
    if (Number(found) > formatVersion) throw dataOfNewerVersion(path, found, formatVersion);
    return login === 'certificate' ? login : 'password';
  } catch (error) {
    if (isMissing(error)) return null;
    throw toDataError(path, error);
  }
}

/**
 * Records durably what clients need from now on.
 * @throws {LetoError} as `readLogin` does, or when the file cannot be written
 */
export function recordLogin(location: string, login: LoginKind | null): void {
  if (readLogin(location) === login) return;
  const path = join(location, loginRecordName);
  try {
    if (login === null) unlinkSync(path);
    else {
      using file = new BlockingFile(path, 'w');
      file.write(Buffer.from(`${JSON.stringify({ formatVersion, login })}\n`), 0);
      file.sync();
    }
    syncFolder(location);
  } catch (error) {
    throw toDataError(path, error);
  }
}
