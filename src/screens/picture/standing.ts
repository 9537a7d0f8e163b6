/** Derives each node's role and term from the cluster's events. */

import type { ClusterEvent } from '../../core/control/index.ts';
import type { NodePhase } from './node-phase.ts';

export interface Standing {
  readonly phase: NodePhase;
  readonly term: number;
}

export function isSameStanding(a: Standing, b: Standing): boolean {
  return a.phase === b.phase && a.term === b.term;
}

/** A node's role after each kind of event. Other events leave the role unchanged. */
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

/** Tracks the role and term of every node. Pass the cluster's events to `take`, in order. */
export class Standings {
  readonly #known = new Map<string, Known>();

  /** Returns a node's role and term. Null if no event has revealed them yet, or the node was removed. */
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
  // A node's last events may arrive after the event of its death.
  const isLate = known.role === 'dead' && event !== 'restarted' && event !== 'started';
  // A buggy leader or candidate may vote for another node without stepping down.
  const isAside = event === 'votedFor' && ['leader', 'candidate'].includes(known.role);
  if (!role || isLate || (isAside && term === known.term)) return known;
  const isPaused = known.isPaused && role !== 'dead';
  if (term === undefined) return { ...known, role, isPaused };
  // A pre-candidate's event carries the term that it campaigns for, one above its current term.
  return { ...known, role, isPaused, term: role === 'preCandidate' ? term - 1 : term };
}

export function nodesNamedIn(ids: readonly string[], events: readonly ClusterEvent[]): string[] {
  return [...new Set([...ids, ...events.flatMap(({ node }) => node ?? [])])].sort();
}
