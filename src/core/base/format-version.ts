/** Rejects data written in a newer format than this build reads. See docs/reference/formats.md for the versions. */

import { LetoError } from './errors.ts';

/**
 * Checks a format version. Call it before any other validation, because a newer format may look corrupt. `what` names
 * the data in the error message, and `known` is the latest version that this build reads.
 * @throws {LetoError} LETO_DATA_FOREIGN when the data is newer
 */
export function checkFormatVersion(
  what: string,
  version: unknown,
  known: number,
  advice = 'upgrade leto-cluster',
): void {
  if (typeof version !== 'number' || version <= known) return;
  const message = `${what} is for a newer leto-cluster: its format has version ${version}, and this build reads up to ${known}; ${advice}`;
  throw new LetoError('LETO_DATA_FOREIGN', message);
}
