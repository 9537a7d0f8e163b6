/**
 * Checks that a leader does not restart a snapshot transfer with a newer snapshot while the peer is
 * making progress. Otherwise the peer might never catch up with a busy leader. convergence.ts
 * checks that members do catch up.
 */

import type { Persist, Progress, RaftState } from '../../../../src/core/raft/index.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';

/**
 * A peer counts as making progress while it acknowledges a chunk within this many minimum election
 * timeouts. The same limit applies to the first chunk.
 */
const progressTimeouts = 2;

/** The chunks of a snapshot that a peer has acknowledged. */
interface Acknowledged {
  readonly snapshotIndex: number;
  readonly chunks: number;
  /** When the latest acknowledgement arrived, by the leader's clock. */
  readonly atMs: number;
}

export class SnapshotProgressChecker {
  /**
   * Keyed by Progress object instead of id, because a peer that is removed and added again gets a
   * new one.
   */
  readonly #acknowledged = new WeakMap<Progress, Acknowledged>();

  /** Called with the node's next disk write. */
  afterEffects({ id }: SimNode, raft: Readonly<RaftState>, persist: Persist | null): void {
    if (raft.leadership === null) return;
    const next = persist?.snapshot?.install?.snapshot.index;
    for (const [peer, progress] of raft.leadership.progress) {
      if (!progress.sending) continue;
      this.#observe(progress, progress.sending, raft.nowMs);
      if (next === undefined || !this.#isMakingProgress(progress, raft)) continue;
      violate('snapshot-progress', `${id} takes a snapshot of ${next}, and ${peer} starts over`);
    }
  }

  #observe(progress: Progress, sending: NonNullable<Progress['sending']>, nowMs: number): void {
    const { snapshotIndex, ackedChunks: chunks } = sending;
    const known = this.#acknowledged.get(progress);
    const before = known?.snapshotIndex === snapshotIndex ? known.chunks : -1;
    if (chunks > before) this.#acknowledged.set(progress, { snapshotIndex, chunks, atMs: nowMs });
  }

  /**
   * Returns whether the leader must keep its snapshot for this peer. A leader whose log is half
   * full has to compact it, even during a transfer.
   */
  #isMakingProgress(
    progress: Progress,
    { snapshot, log, options, nowMs }: Readonly<RaftState>,
  ): boolean {
    const known = this.#acknowledged.get(progress);
    if (known?.snapshotIndex !== snapshot.index || log.bytes >= options.logBytesMax / 2) {
      return false;
    }
    return nowMs - known.atMs < options.electionTimeoutMsMin * progressTimeouts;
  }
}
