/** How the system locks a file, as LevelDB does with its file LOCK. */

import { isWindows } from './system.js';

/**
 * True where a lock is a handle that shares the file with no other. Opening the file then tests the lock, and holds
 * off its next taker. Elsewhere it is a POSIX lock, which Node cannot take.
 */
export const locksByOpening = isWindows;
