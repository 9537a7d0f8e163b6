/**
 * Forces a split vote, by making the election timers of all followers expire at the same instant. time.ts decides when;
 * stepper.ts delivers the resulting vote messages one by one.
 */

import { canReachPeers, type NodeId } from '../../../core/control/index.js';
import type { Board } from '../watch/board.js';
import {
  type HeldStep,
  heldStepsIn,
  type StepReportById,
  type StepRequests,
} from './step-requests.js';
import type { Stepper } from './stepper.js';

/** The limit on messages delivered while waiting for all followers to become candidates. Nine nodes need about 200. */
const stepsMax = 1000;
/**
 * The real-time limit for forcing a split vote. The cluster's clock is stopped meanwhile, and steps are slow under
 * load, so a failing attempt could otherwise freeze the cluster for minutes.
 */
const alignMsMax = 5000;

/**
 * Makes all followers candidates in the same term, so that the vote is split (dissertation 3.4). With PreVote (9.6)
 * this works because messages are delivered one by one in the order of arrival: all followers grant each other's
 * PreVote before any of them starts an election. A follower whose log is behind gets no PreVote and does not take part.
 */
export class Alignment {
  readonly #board: Board;
  readonly #stepRequests: StepRequests;
  readonly #stepper: Stepper;

  constructor(board: Board, stepRequests: StepRequests, stepper: Stepper) {
    this.#board = board;
    this.#stepRequests = stepRequests;
    this.#stepper = stepper;
  }

  /**
   * Expires the election timers of all followers and splits the vote. The nodes' time must be stopped. With
   * `onlyTimers`, the vote requests stay undelivered, so that the user can single-step through them.
   */
  async expireTimers(onlyTimers: boolean): Promise<StepReportById> {
    const endMs = performance.now() + alignMsMax;
    let reports = await this.#stepRequests.reportAll();
    if (this.#hasWorkingLeader(reports)) return reports;
    const followers = this.#followersIn(reports);
    // Deliver the old leader's messages before the election starts, or they would make a candidate step down.
    const isFromOther = (step: HeldStep) =>
      step.type === 'message' && !followers.includes(step.message.from);
    reports = await this.#deliverUntil(endMs, reports, (steps) => steps.find(isFromOther));
    reports = await this.#stepper.force(followers, { type: 'electionTimeout' }, reports);
    if (onlyTimers) return reports;
    return this.#deliverUntil(endMs, reports, ([first], now) =>
      first?.type === 'message' && !isDecided(followers, now) ? first : undefined,
    );
  }

  /** True if a leader can reach its peers. Roles come from `reports`, because the cached ones may be stale. */
  #hasWorkingLeader(reports: StepReportById): boolean {
    const { view } = this.#board;
    return [...reports].some(([id, { role }]) => role === 'leader' && canReachPeers(view, id));
  }

  #followersIn(reports: StepReportById): NodeId[] {
    return [...reports]
      .filter(([id, { role }]) => role !== 'leader' && this.#board.node(id)?.report?.voter)
      .map(([id]) => id);
  }

  async #deliverUntil(
    endMs: number,
    reports: StepReportById,
    choose: (steps: HeldStep[], reports: StepReportById) => HeldStep | undefined,
  ): Promise<StepReportById> {
    let now = reports;
    for (let count = 0; count < stepsMax && performance.now() < endMs; count += 1) {
      const step = choose(heldStepsIn(now), now);
      if (!step) break;
      now = await this.#stepper.execute(step, now);
    }
    return now;
  }
}

/** True when all `followers` have become candidates in the same term (a split vote), or one of them has won. */
function isDecided(followers: readonly NodeId[], reports: StepReportById): boolean {
  const all = followers.flatMap((id) => reports.get(id) ?? []);
  if (all.some(({ role }) => role === 'leader')) return true;
  return all.every(({ role, term }) => role === 'candidate' && term === all[0]?.term);
}
