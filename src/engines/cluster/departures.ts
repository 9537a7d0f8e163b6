/**
 * Finds the nodes that the committed configuration has left out, whether by a change that reported failure and
 * committed later, or by a client's LEAVE.
 */

import {
  type ClusterView,
  leaderOf,
  matchName,
  type NodeId,
  type NodeView,
} from '../../core/control/index.ts';

interface RetiredNode {
  readonly stopped: Promise<void>;
  /** What the node last reported. */
  readonly view: NodeView;
}

export class Departures {
  /** The highest term in which a leader was seen. A deposed leader may not know the latest members. */
  #term = 0;
  /** Nodes that the leader of that term was asked to add, and has not reported as members yet. */
  readonly expected = new Set<NodeId>();
  /** The nodes that were stopped without a `remove`, until they are removed or added again. */
  readonly retired = new Map<NodeId, RetiredNode>();

  /** Returns the retired node with this name, in any letter case. */
  findRetired(name: string): RetiredNode | undefined {
    return this.retired.get(matchName(name, [...this.retired.keys()]) as NodeId);
  }

  /** Must be called at every change of the view. */
  find(view: ClusterView): NodeId[] {
    const leader = leaderOf(view);
    if (!leader?.report || leader.report.term < this.#term) return [];
    const { term, voters, learners, peers, commitIndex, termStartIndex } = leader.report;
    if (term > this.#term) this.expected.clear();
    this.#term = term;
    // A leader keeps a peer until its removal is committed. What it inherited is committed with its no-op.
    const kept = [leader.id, ...peers.map(({ id }) => id)];
    if (termStartIndex === null || commitIndex < termStartIndex) return [];
    // A new leader's role reaches the view before its peers do.
    if ([...voters, ...learners].some((id) => !kept.includes(id))) return [];
    for (const id of kept) this.expected.delete(id);
    return view.nodes.flatMap(({ id }) => (kept.includes(id) || this.expected.has(id) ? [] : id));
  }
}
