/**
 * Tracks whether a member keeps up with the leader's commit index. Under load a member is always a few entries behind,
 * so its lag is measured in time: how long it takes to reach an index that the leader had committed.
 */

import type { RaftOptions } from './options.ts';

/** A member that has caught up may lag by this many maximum election timeouts before it counts as behind again. */
const lagTimeoutsMax = 4;

export interface CatchUp {
  /** The leader's commitIndex at the last update. Infinity before the first. */
  leaderCommit: number;
  /** The index that the member must reach next: the leader's commitIndex at `goalAtMs`. */
  goal: number;
  goalAtMs: number;
  /** True when the member reached its previous goal within `lagMsMax`. */
  wasInTime: boolean;
  isCaughtUp: boolean;
}

export function newCatchUp(): CatchUp {
  return {
    leaderCommit: Infinity,
    goal: -1,
    goalAtMs: -Infinity,
    wasInTime: false,
    isCaughtUp: false,
  };
}

export function lagMsMax({ electionTimeoutMsMax }: RaftOptions): number {
  return lagTimeoutsMax * electionTimeoutMsMax;
}

/**
 * Records that the member is at `index` while the leader has committed `leaderCommit`. A member counts as caught up only
 * if its lag is small, or if it has reached two goals in a row in time. Otherwise the answer would flap under load.
 */
export function updateCatchUp(
  catchUp: CatchUp,
  index: number,
  leaderCommit: number,
  { nowMs, options }: { readonly nowMs: number; readonly options: RaftOptions },
): void {
  const lagMs = nowMs - catchUp.goalAtMs;
  const hasReachedGoal = index >= catchUp.goal;
  const isClose = index >= catchUp.leaderCommit || lagMs < options.electionTimeoutMsMax;
  const isInTime = lagMs < lagMsMax(options);
  if (!isInTime) catchUp.isCaughtUp = false;
  else if (hasReachedGoal && (isClose || catchUp.wasInTime)) catchUp.isCaughtUp = true;
  catchUp.leaderCommit = leaderCommit;
  if (!hasReachedGoal) return;
  catchUp.wasInTime = isInTime;
  catchUp.goal = leaderCommit;
  catchUp.goalAtMs = nowMs;
}

/** True when a member that is now at `index` has caught up, and has not fallen far behind since. */
export function keepsUp({ isCaughtUp, leaderCommit }: CatchUp, index: number): boolean {
  return isCaughtUp || index >= leaderCommit;
}
