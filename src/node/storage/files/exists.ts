/** A file existence check that throws if it cannot tell, because a missing data file implies damage or a new node. */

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
