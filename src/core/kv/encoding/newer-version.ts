/** The error for log or snapshot data that only a newer version of this program can have written. */

import { LetoError } from '../../base/index.ts';

/**
 * Builds the error that stops a node until it is upgraded. A node cannot skip data that it does not understand, because
 * its state would diverge from its peers. `what` is the start of the message.
 */
export function newerVersion(what: string): LetoError {
  return new LetoError(
    'LETO_DATA_FOREIGN',
    `${what}, which only a newer version knows; install the version of the other nodes here, and ` +
      'start this node again: its data is sound',
  );
}
