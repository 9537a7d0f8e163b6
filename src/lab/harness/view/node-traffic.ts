/** Tracks the votes and acknowledgements that a node sent and received, independently of the state it reports. */

import { majority, type NodeId, nodeId } from '../../../core/control/index.ts';
import type { VoteTally } from '../../../core/raft/index.ts';
import type { LabNodeState, LabTurn } from '../cluster/state.ts';

export class NodeTraffic {
  readonly #ids: readonly NodeId[];
  /** Whether each peer granted this node its vote. Cleared when the node restarts or its term changes. */
  readonly #votes = new Map<string, boolean>();
  readonly #acknowledged = new Map<string, number>();
  #term = 0;
  /** The last vote that the node granted. Survives restarts, even if the node itself forgets. */
  #given: { readonly term: number; readonly candidate: string } | null = null;

  constructor(ids: readonly string[]) {
    this.#ids = ids.map(nodeId);
  }

  /** Records a vote or acknowledgement that the node received. Call before building the UI events for that input. */
  recordInput({ input: { src, body }, before }: LabTurn): void {
    if (body.type === 'Init' || before.currentTerm !== this.#term) {
      this.#term = before.currentTerm;
      this.#votes.clear();
      this.#acknowledged.clear();
    }
    if (!('term' in body) || body.term !== this.#term) return;
    if (body.type === 'RequestVoteReply') {
      this.#votes.set(src, body.voteGranted || this.#votes.get(src) === true);
    }
    if (body.type === 'AppendEntriesReply' && body.success) {
      const known = this.#acknowledged.get(src) ?? 0;
      this.#acknowledged.set(src, Math.max(known, body.matchIndex ?? 0));
    }
  }

  /**
   * Records any vote that the node cast while handling an input. Call this after building the UI events for that input,
   * because they depend on the node's previous vote.
   */
  recordOutput({ after, sent }: LabTurn): void {
    if (after.votedFor === after.id) this.#given = { term: after.currentTerm, candidate: after.id };
    for (const { dest, body } of sent) {
      if (body.type === 'RequestVoteReply' && body.voteGranted) {
        this.#given = { term: body.term, candidate: dest };
      }
    }
  }

  votedForIn(term: number): string | null {
    return this.#given?.term === term ? this.#given.candidate : null;
  }

  hasAcknowledged(peer: string, index: number): boolean {
    return (this.#acknowledged.get(peer) ?? 0) >= index;
  }

  /** Tallies the votes that the node has received in its current term, including its own. */
  tallyOf({ id, currentTerm, votedFor }: LabNodeState): VoteTally {
    const votes = new Map(currentTerm === this.#term ? this.#votes : []);
    if (votedFor === id) votes.set(id, true);
    const those = (vote: boolean | undefined) => this.#ids.filter((one) => votes.get(one) === vote);
    const needed = majority(this.#ids.length);
    return { granted: those(true), refused: those(false), silent: those(undefined), needed };
  }
}
