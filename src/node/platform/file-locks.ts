/** How the system locks a file, as LevelDB does with its file LOCK. */

import { isWindows } from './system.js';

/**
 * True where locking a file means opening it without sharing. There, opening the file tests the lock and also keeps
 * others from taking it. Other systems use a POSIX lock, which Node cannot take.
 */
export const locksByOpening = isWindows;
