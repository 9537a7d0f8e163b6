/** Checks the matchIndexes of leaders against the disks of their peers. */

import type { NodeId, Progress, RaftState } from '../../../../src/core/raft/index.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';

/**
 * Checks that a peer's disk holds the entry at its matchIndex. Within a term, matchIndex may
 * decrease only once for each time that the peer has lost entries.
 */
export class ProgressChecker {
  readonly #nodes: ReadonlyMap<NodeId, SimNode>;
  /**
   * Keyed by Progress object instead of id, because a peer that is removed and added again gets a
   * new one.
   */
  readonly #matchIndexes = new WeakMap<Progress, number>();
  /**
   * How often the peer had lost entries when its matchIndex last decreased, or when the checker
   * first saw it.
   */
  readonly #knownLosses = new WeakMap<Progress, number>();

  constructor(nodes: readonly SimNode[]) {
    this.#nodes = new Map(nodes.map((node) => [node.id, node]));
  }

  afterEffects(node: SimNode, raft: Readonly<RaftState>): void {
    if (raft.leadership === null) return;
    for (const [id, progress] of raft.leadership.progress) {
      const { matchIndex } = progress;
      const before = this.#matchIndexes.get(progress) ?? 0;
      const peer = this.#nodes.get(id);
      const losses = lossesOf(peer);
      if (matchIndex < before && losses === this.#knownLosses.get(progress))
        violate('match-index', `matchIndex of ${id} falls at ${node.id}`);
      if (matchIndex < before || !this.#knownLosses.has(progress))
        this.#knownLosses.set(progress, losses);
      if (matchIndex === before) continue;
      this.#matchIndexes.set(progress, matchIndex);
      if (peer && !isMatched(peer, raft, matchIndex)) {
        violate('match-index', `${node.id} wrongly counts ${matchIndex} as synced at ${id}`);
      }
    }
  }
}

/**
 * Returns how often a peer has lost entries. A wiped disk counts as a loss, because a stale leader may still track a
 * server that was removed and wiped.
 */
function lossesOf(peer: SimNode | undefined): number {
  return peer ? peer.lostTails.count + peer.diskNumber : 0;
}

/**
 * Returns whether the peer's disk holds the leader's entry at `index`. Also true for a peer in a later term, because a
 * newer leader may have made it truncate that entry.
 */
function isMatched(
  { disk, lostTails }: SimNode,
  { log, currentTerm }: Readonly<RaftState>,
  index: number,
) {
  // The peer may have lost the entry while its acknowledgement was in flight.
  if (index <= lostTails.lastIndex) return true;
  if (disk.hardState.currentTerm > currentTerm || index <= disk.snapshot.index) return true;
  if (index < log.base.index) return index <= disk.lastIndex;
  return disk.termAt(index) === log.termAt(index as typeof log.lastIndex);
}
