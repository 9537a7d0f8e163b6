/**
 * Checks that a peer which receives a snapshot is not started over by newer ones: it might never catch
 * up with a busy leader. That members keep up at all is checked in convergence.ts.
 */

import type { Persist, Progress, RaftState } from '../../../../src/core/raft/index.js';
import type { SimNode } from '../node.js';
import { violate } from '../violation.js';

/**
 * A peer gets on while it acknowledges a chunk within so many smallest election timeouts. It has as long
 * for the first one.
 */
const getsOnTimeouts = 2;

/** The chunks of a snapshot that a peer has acknowledged. */
interface Acknowledged {
  readonly snapshotIndex: number;
  readonly chunks: number;
  /** By the leader's clock. */
  readonly atMs: number;
}

export class SnapshotProgressChecker {
  /** By object, since a peer that is added again after its removal starts over with a new one. */
  readonly #acknowledged = new WeakMap<Progress, Acknowledged>();

  /** Called with what a node writes next. */
  afterEffects({ id }: SimNode, raft: Readonly<RaftState>, persist: Persist | null): void {
    if (raft.leadership === null) return;
    const next = persist?.snapshot?.install?.snapshot.index;
    for (const [peer, progress] of raft.leadership.progress) {
      if (!progress.sending) continue;
      this.#observe(progress, progress.sending, raft.nowMs);
      if (next === undefined || !this.#getsOn(progress, raft)) continue;
      violate('snapshot-progress', `${id} takes a snapshot of ${next}, and ${peer} starts over`);
    }
  }

  #observe(progress: Progress, sending: NonNullable<Progress['sending']>, nowMs: number): void {
    const { snapshotIndex, ackedChunks: chunks } = sending;
    const known = this.#acknowledged.get(progress);
    const before = known?.snapshotIndex === snapshotIndex ? known.chunks : -1;
    if (chunks > before) this.#acknowledged.set(progress, { snapshotIndex, chunks, atMs: nowMs });
  }

  /** A leader whose log is half full has to compact it, whoever needs the snapshot in force. */
  #getsOn(progress: Progress, { snapshot, log, options, nowMs }: Readonly<RaftState>): boolean {
    const known = this.#acknowledged.get(progress);
    if (known?.snapshotIndex !== snapshot.index || log.bytes >= options.logBytesMax / 2) {
      return false;
    }
    return nowMs - known.atMs < options.electionTimeoutMsMin * getsOnTimeouts;
  }
}
