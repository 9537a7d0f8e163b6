/**
 * Checks leases after every step, and not only when a client reads, because reads would rarely hit
 * the moment in which a lease is wrong. The results of reads are checked in clients.ts.
 */

import { hasLease } from '../../../../src/core/raft/extensions/read-index.ts';
import type { RaftState } from '../../../../src/core/raft/index.ts';
import type { SimNode } from '../node.ts';
import { violate } from '../violation.ts';
import type { Committed } from './committed.ts';

/** The heartbeat rounds that the checker has seen from one leader. */
interface SeenRounds {
  readonly leadership: Leadership;
  /** The number of the latest heartbeat round that the leader had started when it was last checked. */
  latest: number;
  /**
   * The heartbeat rounds up to this number cannot support a lease, because they began before the shared clock was
   * changed or a node was paused.
   */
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
   * Checks that no leader still holds a lease once a leader of a later term has committed (6.4.1).
   * Busy and paused nodes are checked against the current time too, because they read their clock
   * before they serve anything.
   */
  afterStep(nodes: readonly SimNode[], nowMs: number): void {
    const term = this.#committed.commitTerm;
    for (const node of nodes) {
      const raft = node.replica?.raftState;
      if (!raft?.leadership || raft.currentTerm >= term) continue;
      // A node that has yet to learn of a clock change or a pause is skipped, because it will drop its lease before it
      // serves another read.
      if (node.clock.wasDisturbed) continue;
      if (!hasLease(raft, node.clock.at(nowMs))) continue;
      violate(
        'lease-reads',
        `${node.id} has a lease in term ${raft.currentTerm}, but term ${term} has committed`,
      );
    }
  }

  /**
   * Called after a node has handled a batch of inputs. A clock change, a node pause or a forced election timeout
   * (`isDisturbed`) invalidates a lease, so the leader must have none until a majority answers a heartbeat sent after
   * that.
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
