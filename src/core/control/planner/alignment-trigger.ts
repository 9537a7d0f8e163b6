/** Decides when a pending `align` (a forced split vote) fires: as soon as the current leader is lost. */

import type { NodeId } from '../../raft/index.ts';
import { isCutFrom } from '../view/cut-links.ts';
import { type ClusterView, leaderOf } from '../view/view.ts';
import type { EngineBoard } from './engine-board.ts';

/** The leader being watched. When it is lost, a split vote is forced among its followers. */
interface ArmedFor {
  readonly leader: NodeId;
  readonly term: number;
}

export class AlignmentTrigger {
  readonly #board: EngineBoard;
  #armed: ArmedFor | null = null;

  constructor(board: EngineBoard) {
    this.#board = board;
  }

  /** True while a split vote is pending, to be forced as soon as the leader is lost. */
  get isArmed(): boolean {
    return this.#armed !== null;
  }

  disarm(): void {
    this.#set(null);
  }

  /** Schedules a split vote for when the current leader is lost. Disarms instead if there is no connected leader. */
  arm(): void {
    const { view } = this.#board;
    const leader = leaderOf(view);
    const term = leader?.report?.term ?? 0;
    this.#set(leader && canReachPeers(view, leader.id) ? { leader: leader.id, term } : null);
  }

  /** True, only once, when the split vote is due: the leader is dead, paused or cut off, and has no successor yet. */
  takeLeaderLoss(): boolean {
    if (!this.#armed) return false;
    const { view } = this.#board;
    const { leader, term } = this.#armed;
    const isLost = !canReachPeers(view, leader);
    const isSucceeded = (leaderOf(view)?.report?.term ?? 0) > term;
    if (isLost || isSucceeded) this.#set(null);
    return isLost && !isSucceeded;
  }

  /** Arms or disarms the trigger, and shows that in the view. */
  #set(armed: ArmedFor | null): void {
    this.#armed = armed;
    if (this.isArmed === this.#board.view.faults.alignArmed) return;
    this.#board.publish({ type: 'faults', change: { alignArmed: this.isArmed } });
  }
}

/** Returns true when the node runs and at least one of its outgoing links is not cut. */
export function canReachPeers({ nodes, links }: ClusterView, id: NodeId): boolean {
  if (nodes.find((node) => node.id === id)?.state !== 'running') return false;
  const others = nodes.filter((node) => node.id !== id);
  return others.length === 0 || others.some((node) => !isCutFrom({ links }, id, node.id));
}
