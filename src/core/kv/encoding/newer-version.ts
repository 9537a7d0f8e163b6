/** The error of a node that meets what only a newer version of this program can have written. */

import { LetoError } from '../../base/index.js';

/**
 * A node cannot skip what it does not understand, because its state would then differ from that of the
 * others. It stops, and goes on from there with the newer program. `what` begins the sentence.
 */
export function newerVersion(what: string): LetoError {
  return new LetoError(
    'LETO_DATA_FOREIGN',
    `${what}, which only a newer version knows; install the version of the other nodes here, and ` +
      'start this node again: its data is sound',
  );
}
