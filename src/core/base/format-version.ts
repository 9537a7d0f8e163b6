/** How a reader meets a format of a newer build. docs/reference/formats.md lists the formats and their versions. */

import { LetoError } from './errors.js';

/**
 * Must come before any other check, since a newer format may look damaged. `what` begins the sentence,
 * `version` is what the data says, and `known` is the latest version that this build reads.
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
