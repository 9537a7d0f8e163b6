/** Looks for a file of a node's data. A missing one means damage or a new node, so no other error may pass for that. */

import { pathExists } from '../../platform/index.js';
import { toDataError } from '../data-errors.js';

/** @throws {LetoError} LETO_DATA_UNWRITABLE, or LETO_UNEXPECTED, when the system does not say */
export function exists(path: string): boolean {
  try {
    return pathExists(path);
  } catch (error) {
    throw toDataError(path, error);
  }
}
