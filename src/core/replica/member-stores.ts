/**
 * Makes the leader record each member's store id in the configuration, once. raft/extensions/store-ids.ts says what the
 * record is for.
 */

import { isMember, type NodeId, type Raft, storeIdOf } from '../raft/index.ts';

export class MemberStores {
  readonly #raft: Raft;
  /** The store id of each connected peer, and of this node. */
  readonly #announced = new Map<NodeId, string>();

  constructor(raft: Raft) {
    this.#raft = raft;
    this.announce(raft.state.id, raft.state.options.storeId ?? null);
  }

  /** Pass null when the node disconnects, or connects without a store id. */
  announce(node: NodeId, storeId: string | null): void {
    if (storeId === null) this.#announced.delete(node);
    else this.#announced.set(node, storeId);
  }

  /**
   * Proposes a configuration entry if members lack a record. Call it before a promotion is tried, so that no learner
   * becomes a voter without one.
   * @returns True if it must be called again in the next turn.
   */
  proceed(): boolean {
    const { id: self, leadership, configuration } = this.#raft.state;
    if (!leadership || this.#announced.size === 0) return false;
    const unrecorded = [...this.#announced].filter(
      ([id]) => isMember(configuration, id) && storeIdOf(configuration, id) === null,
    );
    // Until a member has answered, the announcement may be that of its predecessor, whose connection has not closed yet.
    const answering = unrecorded.filter(
      ([id]) => id === self || leadership.progress.get(id)?.mode === 'replicate',
    );
    if (answering.length > 0) this.#raft.proposeStoreIds(Object.fromEntries(answering));
    return unrecorded.length > 0;
  }
}
