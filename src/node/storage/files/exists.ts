/**
 * Checks whether a file exists, and throws if it cannot tell. Reporting an inaccessible data file as missing would make
 * the node look damaged or brand new.
 */

import { pathExists } from '../../platform/index.ts';
import { toDataError } from '../data-errors.ts';

/** @throws {LetoError} LETO_DATA_UNWRITABLE or LETO_UNEXPECTED if the check itself fails */
export function exists(path: string): boolean {
  try {
    return pathExists(path);
  } catch (error) {
    throw toDataError(path, error);
  }
}
