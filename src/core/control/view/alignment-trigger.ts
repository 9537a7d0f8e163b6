/** Decides when a pending `align` (a forced split vote) fires: as soon as the current leader is lost. */

import type { NodeId } from '../../raft/index.js';
import { type ClusterView, leaderOf } from './view.js';

/** The leader whose loss makes all election timers expire together. */
interface ArmedFor {
  readonly leader: NodeId;
  readonly term: number;
}

export class AlignmentTrigger {
  #armed: ArmedFor | null = null;

  /** True while the trigger is waiting for the leader to be lost. */
  get isArmed(): boolean {
    return this.#armed !== null;
  }

  disarm(): void {
    this.#armed = null;
  }

  /** Starts watching for the loss of the current leader. Disarms instead if no leader can reach its peers. */
  arm(view: ClusterView): void {
    const leader = leaderOf(view);
    const term = leader?.report?.term ?? 0;
    this.#armed = leader && canReachPeers(view, leader.id) ? { leader: leader.id, term } : null;
  }

  /** Returns true once, when the leader is dead, paused or cut off and has no successor yet. */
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
