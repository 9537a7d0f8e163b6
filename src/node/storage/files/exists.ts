/** A strict existence check. A missing data file means damage or a new node, so no other error may be read as one. */

import { pathExists } from '../../platform/index.js';
import { toDataError } from '../data-errors.js';

/** @throws {LetoError} LETO_DATA_UNWRITABLE or LETO_UNEXPECTED if the check itself fails */
export function exists(path: string): boolean {
  try {
    return pathExists(path);
  } catch (error) {
    throw toDataError(path, error);
  }
}
