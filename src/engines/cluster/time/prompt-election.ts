/**
 * With `failover: 'fast'`, spares a cluster that a restart has given its majority back the wait for an election timeout.
 * If this fails, for example over slow links, the nodes' own timers still elect a leader.
 */

import {
  type ClusterView,
  majority,
  type NodeId,
  type NodeView,
} from '../../../core/control/index.ts';
import type { Board } from '../watch/board.ts';
import type { StepReportById, StepRequests } from './step-requests.ts';

/** Without PreVote, the first round leaves each node with a vote for itself. */
const roundsMax = 2;
/** How often the nodes are asked whether a campaign has ended. A successful one takes about four exchanges. */
const readingsMax = 20;

/** True when most voters run, by the configuration of any node that runs. */
export function hasRunningMajority(view: ClusterView): boolean {
  const running = runningVoters(view);
  const runs = (voter: NodeId) => running.some(({ id }) => id === voter);
  return running.some(
    ({ report }) => report && report.voters.filter(runs).length >= majority(report.voters.length),
  );
}

/**
 * Expires the voters' election timers one after another, until a node leads. A restarted node refuses to vote until its
 * own timer has expired, so the shortest logs come first: the node that completes a majority then gets all their votes.
 */
export async function electPromptly(board: Board, requests: StepRequests): Promise<void> {
  const voters = runningVoters(board.view).toSorted(byLog);
  for (let round = 0; round < roundsMax; round += 1)
    for (const { id } of voters) {
      if (!needsElection(board) || !(await endsWithoutLeader(requests))) return;
      if (needsElection(board)) await requests.force(id, { type: 'electionTimeout' });
    }
}

function runningVoters({ nodes }: ClusterView): NodeView[] {
  return nodes.filter(({ state, report }) => state === 'running' && report?.voter);
}

function byLog({ report: a }: NodeView, { report: b }: NodeView): number {
  return a && b ? a.lastLogTerm - b.lastLogTerm || a.lastLogIndex - b.lastLogIndex : 0;
}

/** A leader that is paused or cut off counts, because only a timeout can tell it from a slow one. */
function needsElection(board: Board): boolean {
  board.refreshRows();
  const { view } = board;
  const hasLeader = view.nodes.some(
    ({ state, report }) => state !== 'dead' && report?.role === 'leader',
  );
  return !hasLeader && !board.isClosing && view.speed !== 0 && hasRunningMajority(view);
}

/** Waits until the nodes have stopped sending. Resolves with false if one of them leads, or they do not stop. */
async function endsWithoutLeader(requests: StepRequests): Promise<boolean> {
  let before = '';
  for (let count = 0; count < readingsMax; count += 1) {
    const reports = await requests.reportAll();
    if (reports.values().some(({ role }) => role === 'leader')) return false;
    const traffic = trafficOf(reports);
    if (traffic === before) return true;
    before = traffic;
  }
  return false;
}

function trafficOf(reports: StepReportById): string {
  return JSON.stringify([...reports.values()].map(({ sent, received }) => [sent, received]));
}
