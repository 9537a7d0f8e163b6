/** Platform differences in file locking, which LevelDB uses on its LOCK file. */

import { isWindows } from './system.ts';

/**
 * True on systems where LevelDB locks a file by opening it exclusively. There, opening the file from Node both tests
 * the lock and keeps others from taking it. Other systems use a POSIX lock, which Node cannot take.
 */
export const locksByOpening = isWindows;
