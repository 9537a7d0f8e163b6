/** What a node is, and in which term, as far as its events tell. */

import type { ClusterEvent } from '../../core/control/index.js';
import type { NodePhase } from './node-phase.js';

export interface Standing {
  readonly phase: NodePhase;
  readonly term: number;
}

export function isSameStanding(a: Standing, b: Standing): boolean {
  return a.phase === b.phase && a.term === b.term;
}

/** The role of a node after these events of its own. The others leave it as it was. */
const rolesAfter: Partial<Record<ClusterEvent['event'], NodePhase>> = {
  started: 'follower',
  restarted: 'follower',
  becameFollower: 'follower',
  votedFor: 'follower',
  steppedDown: 'follower',
  becamePreCandidate: 'preCandidate',
  becameCandidate: 'candidate',
  becameLeader: 'leader',
  entryCommitted: 'leader',
  killed: 'dead',
  crashed: 'dead',
  stopped: 'dead',
};

interface Known {
  readonly role: NodePhase;
  readonly term: number;
  readonly isPaused: boolean;
  readonly isLearner: boolean;
}

/** Follows all nodes through the events of a cluster, in their order. */
export class Standings {
  readonly #known = new Map<string, Known>();

  /** Returns null for a node of which no event has told yet, and for one that was removed. */
  of(node: string): Standing | null {
    const known = this.#known.get(node);
    if (!known) return null;
    const { role, term, isPaused, isLearner } = known;
    if (isPaused) return { phase: 'paused', term };
    return { phase: role === 'follower' && isLearner ? 'learner' : role, term };
  }

  take(change: ClusterEvent): void {
    const { event, node } = change;
    if (node === null) return;
    const role = rolesAfter[event];
    const known =
      this.#known.get(node) ?? (role && { role, term: 0, isPaused: false, isLearner: false });
    if (event === 'removed') this.#known.delete(node);
    else if (known) this.#known.set(node, knownAfter(known, change));
  }
}

function knownAfter(known: Known, { event, node, term, learners }: ClusterEvent): Known {
  if (event === 'paused' || event === 'resumed') return { ...known, isPaused: event === 'paused' };
  if (event === 'configurationChanged') {
    return { ...known, isLearner: learners?.some((id) => id === node) ?? false };
  }
  const role = rolesAfter[event];
  // What a node reports may arrive after the news of its death.
  const isLate = known.role === 'dead' && event !== 'restarted' && event !== 'started';
  // A faulty node may vote for another one and stay what it is.
  const isAside = event === 'votedFor' && ['leader', 'candidate'].includes(known.role);
  if (!role || isLate || (isAside && term === known.term)) return known;
  const isPaused = known.isPaused && role !== 'dead';
  if (term === undefined) return { ...known, role, isPaused };
  // A PreVote asks about a term that has not begun.
  return { ...known, role, isPaused, term: role === 'preCandidate' ? term - 1 : term };
}

/** Returns the nodes that a cluster has now and those that its events name, in the order of their ids. */
export function nodesNamedIn(ids: readonly string[], events: readonly ClusterEvent[]): string[] {
  return [...new Set([...ids, ...events.flatMap(({ node }) => node ?? [])])].sort();
}
