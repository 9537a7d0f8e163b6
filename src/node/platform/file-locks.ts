/** Platform differences in file locking, which LevelDB uses on its LOCK file. */

import { isWindows } from './system.js';

/**
 * True where locking a file means opening it without sharing. There, opening the file tests the lock and also keeps
 * others from taking it. Other systems use a POSIX lock, which Node cannot take.
 */
export const locksByOpening = isWindows;
