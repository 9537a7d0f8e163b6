/**
 * Decides when the cluster upgrades its rule set, the versioned command limits and costs (core/kv/rule-sets.ts). The
 * first write after all members have announced support carries the new version, so no extra entry is needed.
 */

import { decodePart, firstRuleSet, peekCommand, type StateMachine } from '../kv/index.ts';
import {
  beforeLog,
  type LogIndex,
  type NodeId,
  noTerm,
  peersOf,
  type RaftState,
} from '../raft/index.ts';

export class RuleSetAgreement {
  readonly #peersRunSameVersion: boolean;
  /** The newest rule set (version of the command limits and costs) that each connected peer supports. */
  readonly #announced = new Map<NodeId, number>();
  /** The same, but it keeps the peers that have disconnected. */
  readonly #lastAnnounced = new Map<NodeId, number>();
  /** The result of `logged` for the log up to `index`, so that each entry is decoded once. */
  #searched = { index: beforeLog, term: noTerm, ruleSet: 0 };

  constructor(peersRunSameVersion: boolean) {
    this.#peersRunSameVersion = peersRunSameVersion;
  }

  /**
   * Records the newest rule set (version of the command limits and costs) that a peer supports. Pass null when the peer
   * disconnects, because it may come back running an older release.
   */
  announce(peer: NodeId, ruleSetMax: number | null): void {
    if (ruleSetMax === null) this.#announced.delete(peer);
    else for (const known of [this.#announced, this.#lastAnnounced]) known.set(peer, ruleSetMax);
  }

  /**
   * Returns the rule set (version of the command limits and costs) that the next entry should switch to, or null. All
   * members must support it, even learners, as they apply the log. A disconnected member blocks the upgrade,
   * unless the entry `changesUsers`: under an old rule set, an ACL rule may pin a password for good, so what that member
   * last announced counts.
   */
  next(
    { id, configuration }: Readonly<RaftState>,
    machine: StateMachine,
    changesUsers = false,
  ): number | null {
    const current = machine.keyspace.rules.number;
    const own = machine.ruleSets.length;
    if (own === current) return null;
    if (this.#peersRunSameVersion) return own;
    const announced = changesUsers ? this.#lastAnnounced : this.#announced;
    const supported = peersOf(configuration, id).map(
      (peer) => announced.get(peer) ?? firstRuleSet.number,
    );
    const agreed = Math.min(own, ...supported);
    return agreed > current ? agreed : null;
  }

  /** Returns the newest rule set that the log switches to, even in an entry that is not applied yet. */
  logged({ log, lastApplied }: Readonly<RaftState>, machine: StateMachine): number {
    let { index, term, ruleSet } = this.#searched;
    if (index <= lastApplied || !log.matches(index, term)) {
      index = lastApplied;
      ruleSet = peekCommand(machine.parts.unfinished[0])?.ruleSet ?? 0;
    }
    for (let next = index + 1; next <= log.lastIndex; next += 1) {
      const entry = log.entryAt(next as LogIndex);
      if (entry?.kind !== 'command') continue;
      const part = decodePart(entry.data);
      if (part && part.number > 0) continue;
      ruleSet = Math.max(ruleSet, peekCommand(part?.bytes ?? entry.data)?.ruleSet ?? 0);
    }
    this.#searched = { index: log.lastIndex, term: log.lastTerm, ruleSet };
    return Math.max(ruleSet, machine.keyspace.rules.number);
  }
}
