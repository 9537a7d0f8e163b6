/**
 * Checks leases at every moment, not only when a client reads: the reads of a run would hit a wrong
 * lease too rarely. What clients read is checked in clients.ts.
 */

import { hasLease } from '../../../../src/core/raft/extensions/read-index.js';
import type { RaftState } from '../../../../src/core/raft/index.js';
import type { SimNode } from '../node.js';
import { violate } from '../violation.js';
import type { Committed } from './committed.js';

/** What is known of the rounds of one leader. */
interface SeenRounds {
  readonly leadership: Leadership;
  /** The latest round at the end of its last turn. */
  latest: number;
  /** The rounds up to this one began before time was disturbed. */
  voidThrough: number;
}

type Leadership = NonNullable<RaftState['leadership']>;

export class Leases {
  readonly #committed: Committed;
  readonly #seen: (SeenRounds | undefined)[] = [];

  constructor(committed: Committed) {
    this.#committed = committed;
  }

  /**
   * Checks that no leader would serve a read by its lease now, once a leader of a later term has
   * committed (6.4.1). A node that is busy or paused is asked too: it reads its clock before it
   * serves anything.
   */
  afterStep(nodes: readonly SimNode[], nowMs: number): void {
    const term = this.#committed.commitTerm;
    for (const node of nodes) {
      const raft = node.replica?.raftState;
      if (!raft?.leadership || raft.currentTerm >= term) continue;
      // It will hear first that time was disturbed.
      if (node.clock.hasNews) continue;
      if (!hasLease(raft, node.clock.at(nowMs))) continue;
      violate(
        'lease-reads',
        `${node.id} has a lease in term ${raft.currentTerm}, but term ${term} has committed`,
      );
    }
  }

  /**
   * Called after each turn. `isDisturbed` says that time was disturbed since the last one. Then a
   * leader has no lease until a round is confirmed that began later.
   */
  afterTurn({ id, index }: SimNode, raft: Readonly<RaftState>, isDisturbed: boolean): void {
    const { leadership } = raft;
    if (!leadership) return;
    let seen = this.#seen[index];
    if (seen?.leadership !== leadership) seen = { leadership, latest: 0, voidThrough: 0 };
    this.#seen[index] = seen;
    if (isDisturbed) seen.voidThrough = seen.latest;
    const { latest, confirmed } = leadership.rounds;
    seen.latest = latest;
    if (confirmed > seen.voidThrough || !hasLease(raft)) return;
    violate('lease-reads', `${id} has a lease of round ${confirmed}, before time was disturbed`);
  }
}
