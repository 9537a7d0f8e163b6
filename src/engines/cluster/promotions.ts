/**
 * Finishes an `add` that ended while its node was a learner, because it timed out, lost its leader, or the cluster was
 * closed or killed. The Raft log does not tell such a learner from one that is meant to stay one, but cluster.json does.
 */

import { setTimeout } from 'node:timers/promises';
import { leaderOf, type NodeId } from '../../core/control/index.ts';
import type { Members } from './members.ts';

const retryIntervalMs = 1000;

/** Runs a task after the membership changes that are queued, and before later ones. */
type Enqueue = (task: () => Promise<void>) => Promise<void>;

export class Promotions {
  readonly #members: Members;
  readonly #enqueue: Enqueue;
  readonly #begun = new Set<NodeId>();

  constructor(members: Members, enqueue: Enqueue) {
    this.#members = members;
    this.#enqueue = enqueue;
  }

  /** Must be called at every change of the view. */
  proceed(): void {
    for (const id of this.#members.folder.promoting) {
      if (this.#begun.has(id) || !this.#leaderFor(id)) continue;
      this.#begun.add(id);
      void this.#finish(id).finally(() => this.#begun.delete(id));
    }
  }

  /** Returns the leader if it should be asked to promote the node now. */
  #leaderFor(id: NodeId) {
    const { board, folder, nodes } = this.#members;
    const leader = leaderOf(board.view);
    if (board.isClosing || !leader?.report || !folder.promoting.includes(id)) return undefined;
    const { voters, learners } = leader.report;
    const canCatchUp = learners.includes(id) && nodes.get(id)?.state === 'running';
    return canCatchUp || voters.includes(id) ? nodes.get(leader.id) : undefined;
  }

  async #finish(id: NodeId): Promise<void> {
    const { board, folder } = this.#members;
    // The `add` itself may still be running.
    await this.#enqueue(async () => {});
    for (let leader = this.#leaderFor(id); leader; leader = this.#leaderFor(id)) {
      // Not queued, because a node that never catches up would keep its own `remove` waiting. For a voter, this only
      // waits until its promotion is committed.
      const outcome = await leader.admin({ type: 'promote', id }).catch(() => null);
      if (outcome?.type !== 'done') {
        await setTimeout(retryIntervalMs, null, { ref: false });
        continue;
      }
      // If cluster.json cannot be written now, the next start finds a voter and tries again.
      await this.#enqueue(async () => {
        if (!board.isClosing) await folder.markPromoted(id).catch(() => {});
      });
    }
  }
}
