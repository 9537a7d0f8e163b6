/**
 * Runs all integrity checks on a store without modifying it. Node startup and the offline tools both use it, so they
 * reject the same data with the same errors.
 */

import { LetoError } from '../../../core/base/index.ts';
import { toReadError } from '../data-errors.ts';
import { readDatabase, type StoredDatabase } from '../leveldb/database-files.ts';
import { lockDatabase } from '../leveldb/database-lock.ts';
import { type Version1Content, verifyVersion1 } from '../leveldb/version-1.ts';
import { type Expected, type VerifiedContent, verifyContent } from './verify-content.ts';

/** A node's verified on-disk data. `old` holds it for storage format version 1, and `content` for later versions. */
type InspectedStore = { readonly database: StoredDatabase } & (
  | { readonly old: Version1Content; readonly content: null }
  | { readonly old: null; readonly content: VerifiedContent }
);

/** @throws {LetoError} LETO_DATA_DAMAGED, _FOREIGN or _UNWRITABLE */
export async function inspectStore(location: string, expected: Expected): Promise<InspectedStore> {
  try {
    const database = await readDatabase(location);
    const old = await verifyVersion1(location, database, expected);
    if (old) return { database, old, content: null };
    return { database, old, content: await verifyContent(location, database, expected) };
  } catch (error) {
    throw toReadError(location, error);
  }
}

/**
 * Inspects a store without taking LevelDB's lock. A running node could be changing the files, so any damage is
 * confirmed by a second inspection under the lock. If the lock cannot be tested, we rely on the caller's folder lock
 * and report the damage.
 * @throws {LetoError} as `inspectStore` does, and LETO_DATA_LOCKED
 */
export async function inspectUnlocked(
  location: string,
  expected: Expected,
): Promise<InspectedStore> {
  try {
    return await inspectStore(location, expected);
  } catch (error) {
    if (!(error instanceof LetoError) || error.code !== 'LETO_DATA_DAMAGED') throw error;
    const lock = await lockDatabase(location).catch((refusal: LetoError) => {
      throw refusal.code === 'LETO_DATA_LOCKED' ? refusal : error;
    });
    return inspectStore(location, expected).finally(() => lock.release());
  }
}
