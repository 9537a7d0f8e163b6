/** Decides when a pending `align` (a forced split vote) fires: as soon as the current leader is lost. */

import type { NodeId } from '../../raft/index.js';
import { type ClusterView, leaderOf } from './view.js';

/** The leader being watched. When it is lost, a split vote is forced among its followers. */
interface ArmedFor {
  readonly leader: NodeId;
  readonly term: number;
}

export class AlignmentTrigger {
  #armed: ArmedFor | null = null;

  /** True while a split vote is pending, to be forced as soon as the leader is lost. */
  get isArmed(): boolean {
    return this.#armed !== null;
  }

  disarm(): void {
    this.#armed = null;
  }

  /** Schedules a split vote for when the current leader is lost. Disarms instead if there is no connected leader. */
  arm(view: ClusterView): void {
    const leader = leaderOf(view);
    const term = leader?.report?.term ?? 0;
    this.#armed = leader && canReachPeers(view, leader.id) ? { leader: leader.id, term } : null;
  }

  /** Returns true if the leader was lost and has no successor yet, so the split vote is due. Fires only once. */
  takeLeaderLoss(view: ClusterView): boolean {
    if (!this.#armed) return false;
    const { leader, term } = this.#armed;
    const isLost = !canReachPeers(view, leader);
    const isSucceeded = (leaderOf(view)?.report?.term ?? 0) > term;
    if (isLost || isSucceeded) this.#armed = null;
    return isLost && !isSucceeded;
  }
}

/** Returns true when the node runs and at least one of its outgoing links is not cut. */
export function canReachPeers({ nodes, links }: ClusterView, id: NodeId): boolean {
  if (nodes.find((node) => node.id === id)?.state !== 'running') return false;
  const others = nodes.filter((node) => node.id !== id);
  const isCut = (to: NodeId) =>
    links.some((link) => link.from === id && link.to === to && link.cut);
  return others.length === 0 || others.some((node) => !isCut(node.id));
}
