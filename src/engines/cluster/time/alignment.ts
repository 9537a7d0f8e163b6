/**
 * Forces a split vote, by making the election timers of all followers expire at the same instant. time.ts decides when;
 * stepper.ts delivers the resulting vote messages one by one.
 */

import { canReachPeers, type NodeId } from '../../../core/control/index.ts';
import type { Board } from '../watch/board.ts';
import {
  type HeldStep,
  heldStepsIn,
  type StepReportById,
  type StepRequests,
} from './step-requests.ts';
import type { Stepper } from './stepper.ts';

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
 *
 * The nodes' time must be stopped. With `onlyTimers`, the vote requests stay undelivered, so that the user can
 * single-step through them.
 */
export async function splitVote(
  board: Board,
  stepRequests: StepRequests,
  stepper: Stepper,
  onlyTimers: boolean,
): Promise<StepReportById> {
  const endMs = performance.now() + alignMsMax;
  let reports = await stepRequests.reportAll();
  const deliverChosen = async (choose: (steps: HeldStep[]) => HeldStep | undefined) => {
    for (let count = 0; count < stepsMax && performance.now() < endMs; count += 1) {
      const step = choose(heldStepsIn(reports));
      if (!step) break;
      reports = await stepper.execute(step, reports);
    }
  };
  // Roles come from `reports`, because those of the view may be stale.
  if ([...reports].some(([id, { role }]) => role === 'leader' && canReachPeers(board.view, id)))
    return reports;
  const followers = [...reports]
    .filter(([id, { role }]) => role !== 'leader' && board.node(id)?.report?.voter)
    .map(([id]) => id);
  // Deliver the old leader's messages before the election starts, or they would make a candidate step down.
  const isFromOther = (step: HeldStep) =>
    step.type === 'message' && !followers.includes(step.message.from);
  await deliverChosen((steps) => steps.find(isFromOther));
  reports = await stepper.force(followers, { type: 'electionTimeout' }, reports);
  if (onlyTimers) return reports;
  await deliverChosen(([first]) =>
    first?.type === 'message' && !isDecided(followers, reports) ? first : undefined,
  );
  return reports;
}

/** True when all `followers` have become candidates in the same term (a split vote), or one of them has won. */
function isDecided(followers: readonly NodeId[], reports: StepReportById): boolean {
  const all = followers.flatMap((id) => reports.get(id) ?? []);
  if (all.some(({ role }) => role === 'leader')) return true;
  return all.every(({ role, term }) => role === 'candidate' && term === all[0]?.term);
}
