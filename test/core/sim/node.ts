/** The state of one simulated node that only the simulator needs: its clock, faults and requests. */

import { newMemoryDisk, type SnapshotDrop } from '../../../src/core/raft/index.ts';
import { noMembers, VirtualNode } from '../../../src/engines/world/virtual-node.ts';
import type { SimAdminRequest } from './admin-request.ts';
import { type NodeClock, PrivateClock } from './node-clock.ts';
import type { Operation } from './operation.ts';

/** A node that faults may hit. */
export class SimNode extends VirtualNode {
  /** Counts the disks that the node has had. A new disk is not bound by earlier votes. */
  diskNumber = 0;
  /**
   * The simulation's event sequence number at the moment when the disk was wiped. Messages sent before that are
   * dropped, because a new server has new connections.
   */
  wipedAtSequence = 0;
  /** How often its disk has lost synced entries, and the highest index among them. */
  readonly lostTails = { count: 0, lastIndex: 0 };
  clock: NodeClock = new PrivateClock(0, 0, 1, 0);
  /** How far its host's wall clock is off. Drawn at its first start. */
  dateErrorMs: number | null = null;
  /** The end of its latest pause. */
  pausedUntilMs = 0;
  /**
   * The number of bytes that the node handled in its last batch of work. Counted only in runs where work takes
   * simulated time.
   */
  turnBytes = 0;
  /** The node's `lastApplied` before it handled its last batch of inputs. */
  appliedBeforeTurn = 0;
  /** How long a slow command blocked the node during its last batch of work. */
  longTurnMs = 0;
  /** How many more disk writes, messages and answers the node issues before it crashes. -1 when no crash is planned. */
  effectsUntilCrash = -1;
  /** The factor by which the disk is slower than usual. */
  diskSlowness = 1;
  /** How much longer each write takes. */
  writeDelayMs = 0;
  /** How much longer each read of a snapshot chunk takes. */
  readDelayMs = 0;
  /** Why the disk skipped the snapshot that was part of its last write. Null if it skipped nothing. */
  snapshotDrop: SnapshotDrop | null = null;
  /** When the last operation that its disk has begun will be complete. */
  diskBusyUntilMs = 0;
  /** When the last TimeoutNow that has been sent to this node arrives, which may be in the future. */
  lastTimeoutNowMs = -Infinity;
  /** True when the node will crash around its next install of a snapshot. */
  crashesAtInstall = false;
  readonly openOperations = new Set<Operation>();
  readonly openAdminRequests = new Set<SimAdminRequest>();

  /** Replaces the disk with an empty one, which makes the node a new server without a cluster. */
  wipe(sequence: number): void {
    // The write counter carries over, so that a write begun on the old disk is not mistaken for one
    // on the new disk.
    const { writeNumber } = this.disk;
    this.disk = newMemoryDisk(noMembers);
    this.disk.writeNumber = writeNumber;
    this.clockMark = null;
    this.diskNumber += 1;
    this.wipedAtSequence = sequence;
  }

  /** Removes the last entries from the disk of a dead node. */
  loseTail(entryCount: number): void {
    const { lostTails, disk } = this;
    lostTails.count += 1;
    lostTails.lastIndex = Math.max(lostTails.lastIndex, disk.lastIndex);
    disk.entries.length -= entryCount;
  }

  override die(): void {
    super.die();
    this.effectsUntilCrash = -1;
    this.crashesAtInstall = false;
    this.openAdminRequests.clear();
    for (const operation of this.openOperations) operation.status = 'unknown';
    this.openOperations.clear();
  }
}
