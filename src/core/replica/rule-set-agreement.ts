/**
 * Decides when the cluster upgrades its rule set, the versioned command limits and costs (core/kv/rule-sets.ts). The
 * first write after all members have announced support carries the new version, so no extra entry is needed.
 */

import { firstRuleSet, type StateMachine } from '../kv/index.ts';
import { type LogIndex, type NodeId, peersOf, type RaftState } from '../raft/index.ts';
import type { ReplicaOptions } from './replica-options.ts';

export class RuleSetAgreement {
  readonly #options: ReplicaOptions;
  /** The newest rule set that each peer supported when it was last heard. */
  readonly #announced = new Map<NodeId, number>();

  constructor(options: ReplicaOptions) {
    this.#options = options;
  }

  announce(peer: NodeId, ruleSetMax: number): void {
    this.#announced.set(peer, ruleSetMax);
  }

  /**
   * Returns the rule set that the next entry should switch to, or null. All members must support it, even learners, as
   * they apply the log. A member that was never heard holds up only a cluster that has data under an older rule set.
   */
  next(raft: Readonly<RaftState>, machine: StateMachine): number | null {
    const { peersRunSameVersion, peerRuleSetMin = firstRuleSet.number } = this.#options;
    const current = machine.keyspace.rules.number;
    const own = machine.ruleSets.length;
    if (own === current) return null;
    if (peersRunSameVersion) return own;
    const assumed = hasHadWrites(raft, machine) ? peerRuleSetMin : own;
    const peers = peersOf(raft.configuration, raft.id);
    const agreed = Math.min(own, ...peers.map((peer) => this.#announced.get(peer) ?? assumed));
    return agreed > current ? agreed : null;
  }
}

function hasHadWrites({ log, lastApplied }: Readonly<RaftState>, machine: StateMachine): boolean {
  if (machine.logTimeMs > 0 || machine.keyspace.size > 0) return true;
  for (let index = lastApplied + 1; index <= log.lastIndex; index += 1)
    if (log.entryAt(index as LogIndex)?.kind === 'command') return true;
  return false;
}
