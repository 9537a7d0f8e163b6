/**
 * Makes every check of a store, and changes no byte of it. A starting node and the offline readers both begin here,
 * so they refuse the same data with the same words.
 */

import { LetoError } from '../../../core/base/index.js';
import { toReadError } from '../data-errors.js';
import { readDatabase, type StoredDatabase } from '../leveldb/database-files.js';
import { lockDatabase } from '../leveldb/database-lock.js';
import { type Version1Content, verifyVersion1 } from '../leveldb/version-1.js';
import { type Expected, type VerifiedContent, verifyContent } from './verify-content.js';

/** A sound store. `old` is set for data of format version 1, and `content` for any other. */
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
 * Inspects a store without holding LevelDB's lock. The files of a node that runs change meanwhile, so damage counts
 * only when it is found again under that lock. Where that lock cannot be tested, the caller's claim must suffice.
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
