/**
 * The leader's side of leadership transfer (3.10), including the choice of a target. The target starts its campaign in
 * election.ts (`handleTimeoutNow`).
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { isVoter } from '../configuration.ts';
import type { TimeoutNow } from '../messages.ts';
import { send } from '../outbox.ts';
import type { TransferReason } from '../reasons.ts';
import type { RaftState } from '../state.ts';
import type { NodeId } from '../types.ts';
import { type HealthProblem, isDiskBlockingCommits, peerHealthProblem } from './health.ts';
import { isOwnVoter } from './store-ids.ts';

/**
 * Starts a leadership transfer (3.10):
 * 1. The leader stops accepting commands.
 * 2. It sends TimeoutNow once the target has the whole log and all of it is applied here, so every client has a reply.
 * 3. If the target does not take over within an election timeout, the leader accepts commands again.
 * @returns True when the transfer starts: this node leads, and the target is another voter.
 */
export function startTransfer(state: RaftState, target: NodeId, reason?: TransferReason): boolean {
  const { leadership, configuration, options } = state;
  if (!leadership || target === state.id || !isVoter(configuration, target)) return false;
  const deadlineMs = state.nowMs + options.electionTimeoutMsMax;
  leadership.transfer = { target, deadlineMs, timeoutNowIsSent: false };
  const event = { type: 'transferStarted', term: state.currentTerm, target } as const;
  state.events.push(reason ? { ...event, reason } : event);
  return true;
}

/**
 * During a leadership transfer, sends TimeoutNow once the target has the whole log and this node has applied it. It
 * does not wait for entries that only the next leader can commit.
 */
export function maybeSendTimeoutNow(state: RaftState): void {
  const { leadership, log, lastApplied } = state;
  const transfer = leadership?.transfer;
  if (!leadership || !transfer || transfer.timeoutNowIsSent) return;
  const hasAll = leadership.progress.get(transfer.target)?.matchIndex === log.lastIndex;
  const lastAwaited = isDiskBlockingCommits(state) ? state.commitIndex : log.lastIndex;
  if (!hasAll || lastApplied !== lastAwaited) return;
  transfer.timeoutNowIsSent = true;
  sendTimeoutNow(state, transfer.target);
}

export function sendTimeoutNow(state: RaftState, to: NodeId): void {
  if (state.leadership) state.leadership.mayBeDeposed = true;
  send(state, { type: 'TimeoutNow', from: state.id, to, term: state.currentTerm });
}

/** Step 3 of a leadership transfer: aborts the transfer once its deadline has passed. */
export function checkTransfer(state: RaftState): void {
  const { leadership } = state;
  if (!leadership?.transfer || state.nowMs < leadership.transfer.deadlineMs) return;
  const { target } = leadership.transfer;
  leadership.transfer = null;
  state.events.push({ type: 'transferFailed', term: state.currentTerm, target });
}

/** True when this node is a voting follower and the TimeoutNow is from its leader in the current term. */
export function mayTakeOver(state: RaftState, { from, term }: TimeoutNow): boolean {
  if (term !== state.currentTerm || state.role !== 'follower') return false;
  return state.leaderId === from && isOwnVoter(state, state.configuration);
}

/**
 * Returns the voter to hand leadership to, or null unless this node leads other voters. Health comes before matchIndex,
 * because in an idle cluster the matchIndex of a dead follower is as high as any.
 */
export function bestTransferTarget(state: Readonly<RaftState>): NodeId | null {
  const { leadership, configuration } = state;
  const peers = configuration.voters.flatMap((id) => {
    const progress = leadership?.progress.get(id);
    if (!progress) return [];
    const { matchIndex, ackedRound } = progress;
    return { id, matchIndex, ackedRound, fitness: fitnessOf(peerHealthProblem(state, id)) };
  });
  peers.sort(
    (a, b) => b.fitness - a.fitness || b.matchIndex - a.matchIndex || b.ackedRound - a.ackedRound,
  );
  return peers[0]?.id ?? null;
}

/** A peer that is behind may still catch up during the transfer, but one that is out of touch cannot. */
function fitnessOf(problem: HealthProblem | null): number {
  if (problem === null) return 2;
  return problem === 'outOfTouch' ? 0 : 1;
}
