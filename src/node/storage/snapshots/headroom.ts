/**
 * Checks that an optional snapshot can be written without getting in the way of the log.
 *
 * A node abandons a snapshot that it is taking if the disk is full, or if LevelDB would have to wait for Node's busy
 * thread pool. That is safe, because the log still holds every entry that the snapshot would cover. Two other failures
 * stop the node: a failure of the LevelDB batch that switches snapshots, and a failure to store a snapshot that the
 * leader has sent.
 */

import { access, statfsSync } from 'node:fs';

/** The free space that a snapshot leaves for LevelDB, and for the small files that a stop and a start write. */
const freeBytesMin = 1024 * 1024;

/** How long the log may be held up while a snapshot waits for a thread of Node's pool. */
const poolWaitMsMax = 100;

/** True also if the file system does not report its size. */
export function hasRoomFor(location: string, bytes: number): boolean {
  try {
    const { blocks, bavail, bsize } = statfsSync(location);
    return blocks === 0 || bavail * bsize >= bytes + freeBytesMin;
  } catch {
    return true;
  }
}

/** LevelDB writes in Node's thread pool, which the host program may keep busy for any length of time. */
export function isPoolFree(location: string): Promise<boolean> {
  return new Promise((resolve) => {
    // After a stall of this thread the timer fires first, even if the pool has answered.
    const timer = setTimeout(() => setImmediate(resolve, false), poolWaitMsMax);
    access(location, () => {
      clearTimeout(timer);
      resolve(true);
    });
  });
}
