/**
 * Decides when a cluster moves on to a newer rule set (core/kv/rule-sets.ts): with the first write after every member has
 * announced support for it. That write's entry names the rule set, so the change takes no entry of its own.
 */

import { firstRuleSet, type StateMachine } from '../kv/index.js';
import { type NodeId, peersOf, type RaftState } from '../raft/index.js';

export class RuleSetAgreement {
  readonly #peersRunSameVersion: boolean;
  /** The latest rule set that each connected peer supports. */
  readonly #announced = new Map<NodeId, number>();

  constructor(peersRunSameVersion: boolean) {
    this.#peersRunSameVersion = peersRunSameVersion;
  }

  /** Null when the connection has ended: the peer may come back with an older version. */
  announce(peer: NodeId, ruleSetMax: number | null): void {
    if (ruleSetMax === null) this.#announced.delete(peer);
    else this.#announced.set(peer, ruleSetMax);
  }

  /**
   * Returns the rule set that a new entry must name, or null when the current one stays. Learners count too, because
   * they apply the log. So does a member that is down, because nobody knows which version it has.
   */
  next({ id, configuration }: Readonly<RaftState>, machine: StateMachine): number | null {
    const current = machine.keyspace.rules.number;
    const own = machine.ruleSets.length;
    if (own === current) return null;
    if (this.#peersRunSameVersion) return own;
    const supported = peersOf(configuration, id).map(
      (peer) => this.#announced.get(peer) ?? firstRuleSet.number,
    );
    const agreed = Math.min(own, ...supported);
    return agreed > current ? agreed : null;
  }
}
