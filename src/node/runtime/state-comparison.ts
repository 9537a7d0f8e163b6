/**
 * Compares the state of this node with those of its peers, by their digests. Raft makes the logs equal;
 * this notices when equal logs have led to different states.
 *
 * The leader's digest has no extra weight, because the leader may be the faulty node.
 */

import { joinNames, LetoError } from '../../core/base/index.ts';
import { firstRuleSet } from '../../core/kv/index.ts';
import { isMember, type LogIndex, majority, type NodeId, peersOf } from '../../core/raft/index.ts';
import type { Replica } from '../../core/replica/index.ts';
import type { DigestReport } from '../transport/index.ts';

/** How often digests are sent, in real time. They double as liveness signals for member-health.ts. */
export const comparisonIntervalMs = 500;

type Digests = ReadonlyMap<LogIndex, number>;

const noDigests: Digests = new Map();

export class StateComparison {
  readonly #replica: Replica;
  readonly #warn: (message: string) => void;
  /** The latest state digests (checksums of the store, by log index) that each member reported. */
  readonly #heard = new Map<NodeId, Digests>();
  /** Peers whose differing state was already warned about. A peer is removed when the digests match again. */
  readonly #differing = new Set<NodeId>();

  constructor(replica: Replica, warn: (message: string) => void) {
    this.#replica = replica;
    this.#warn = warn;
  }

  /**
   * Returns a message with this node's state digests for each peer.
   * Until the cluster upgrades from its oldest command rules (`firstRuleSet`), they are empty and only show liveness.
   */
  reports(): DigestReport[] {
    const { raftState, machine } = this.#replica;
    const digests = machine.keyspace.rules === firstRuleSet ? noDigests : this.#replica.digests;
    const { id: from, currentTerm: term, configuration } = raftState;
    return peersOf(configuration, from).map((to) => ({ type: 'Digests', from, to, term, digests }));
  }

  /**
   * Compares a peer's digests with this node's.
   * @throws {LetoError} LETO_STATE_DIVERGED when a majority of the voters agree on a different state
   */
  receive({ from, digests }: DigestReport): void {
    const { raftState, digests: own } = this.#replica;
    this.#heard.set(from, digests);
    for (const peer of this.#heard.keys())
      if (!isMember(raftState.configuration, peer)) this.#forget(peer);
    if (!this.#heard.has(from)) return;
    // The usual case in an idle cluster: the peer has the same state right now.
    const { lastApplied } = raftState;
    if (digests.get(lastApplied) === own.get(lastApplied) && !this.#differing.has(from)) return;
    const newestFirst = [...own].reverse();
    this.#heard.set(raftState.id, own);
    this.#checkMajority(newestFirst);
    const [index, digest] = newestFirst.find(([at]) => digests.has(at)) ?? [];
    if (index === undefined) return;
    if (digests.get(index) === digest) this.#differing.delete(from);
    else if (!this.#differing.has(from)) this.#warnOf(from, index);
  }

  /**
   * Throws if this node's state digest differs from the one that a majority of voters report. Checks only the newest
   * log index with such a majority, because an older difference may have disappeared since.
   */
  #checkMajority(newestFirst: readonly (readonly [LogIndex, number])[]): void {
    const { id, configuration } = this.#replica.raftState;
    const { voters } = configuration;
    for (const [index, own] of newestFirst) {
      const digestOf = (voter: NodeId) => this.#heard.get(voter)?.get(index);
      for (const digest of new Set(voters.map(digestOf))) {
        const agreeing = voters.filter((voter) => digestOf(voter) === digest);
        if (digest === undefined || agreeing.length < majority(voters.length)) continue;
        if (digest === own) return;
        throw diverged(id, agreeing, index);
      }
    }
  }

  #warnOf(peer: NodeId, index: LogIndex): void {
    this.#differing.add(peer);
    this.#warn(
      `its state at index ${index} differs from that of ${peer}; a node stops as soon as a majority disagrees with it`,
    );
  }

  #forget(peer: NodeId): void {
    this.#heard.delete(peer);
    this.#differing.delete(peer);
  }
}

function diverged(id: NodeId, agreeing: readonly NodeId[], index: LogIndex): LetoError {
  return new LetoError(
    'LETO_STATE_DIVERGED',
    `its state at index ${index} differs from that of the majority (${joinNames(agreeing)}), so it stops serving; ` +
      `to repair the cluster, add a new node, which gets its state from the leader, and then remove ${id}; please ` +
      'report this, and keep its data folder',
  );
}
