/** Tells files apart by what they are, rather than by their paths. */

import type { BigIntStats } from 'node:fs';
import { isWindows } from './system.ts';

/**
 * True if both describe one file or folder. The number of a deleted file may be reused unless the file is still open.
 * The numbers are bigints because those of Windows have 64 bits. There, devices are not compared, because
 * Node may report different ones for a path and for a descriptor.
 */
export function isSameFile(one: BigIntStats, other: BigIntStats): boolean {
  return one.ino === other.ino && (isWindows || one.dev === other.dev);
}
