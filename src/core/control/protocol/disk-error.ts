/** The error that a running node reports when its disk fails. */

import { LetoError } from '../../base/index.ts';

/** The operating system's error messages, so that a simulated fault reads like a real one. */
export const diskErrorTexts = {
  full: 'No space left on device',
  failing: 'Input/output error',
} as const;

export function diskFailedError(location: string, reason: string): LetoError {
  return new LetoError(
    'LETO_DISK_FAILED',
    `the disk failed a write to ${location} (${reason}); this node confirms no more ` +
      'writes; free some space or repair the disk, then restart the node',
  );
}
