/**
 * Finds the address to forward commands to. Members learn the leader from Raft. A leader that has removed itself from
 * the cluster does not, so it tries each voter in turn, to finish the writes that it had accepted.
 */

import type { Address } from '../../../core/control/index.ts';
import { isMember } from '../../../core/raft/index.ts';
import { knownLeader, type MemberContext } from './known-leader.ts';
import { leaderWaitMsMax } from './leader-proxy.ts';

export class LeaderSearch {
  readonly #node: MemberContext;
  #missCount = 0;
  /**
   * The time at which this node, having been removed from the cluster, gives up looking for the leader. Null while it
   * is not looking. The search is limited because a removed node's ACL and member list go stale.
   */
  #endMs: number | null = null;

  constructor(node: MemberContext) {
    this.#node = node;
  }

  /** The address of the leader, or of the voter that is to be tried next. */
  address(): Address | null {
    const { replica, addresses } = this.#node;
    const { configuration, id } = replica.raftState;
    const leader = knownLeader(this.#node);
    if (leader || isMember(configuration, id)) {
      this.#endMs = null;
      return leader?.address ?? null;
    }
    this.#endMs ??= performance.now() + leaderWaitMsMax;
    if (performance.now() >= this.#endMs) return null;
    const candidates = configuration.voters.flatMap((voter) => addresses.get(voter) ?? []);
    return candidates[this.#missCount % candidates.length] ?? null;
  }

  /** Reports that an address is not the leader's, so that the next voter is tried. Repeated reports are ignored. */
  missed({ host, port }: Address): void {
    const current = this.address();
    if (current?.host === host && current.port === port) this.#missCount += 1;
  }
}
