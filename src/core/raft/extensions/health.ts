/**
 * The definition of a healthy member: it is in touch with the leader, it has caught up with the leader's commit index,
 * and its disk completes writes. A node can judge itself, and a leader can judge its peers. Safety never depends on it.
 */

import { keepsUp, lagMsMax, updateCatchUp } from '../catch-up.ts';
import { isVoter } from '../configuration.ts';
import type { RaftOptions } from '../options.ts';
import { isHardStateDurable } from '../outbox.ts';
import type { Progress } from '../progress.ts';
import { majority } from '../quorum.ts';
import type { Leadership, RaftState } from '../state.ts';
import type { LogIndex, NodeId } from '../types.ts';

/** Why a member is not healthy. Of several reasons, the first in this list is given. */
export type HealthProblem = 'outOfTouch' | 'slowDisk' | 'behind';

export const healthProblems: readonly HealthProblem[] = ['outOfTouch', 'slowDisk', 'behind'];

/** Returns why this node is not healthy, or null if it is. A leader must be in touch with a majority. */
export function ownHealthProblem(state: Readonly<RaftState>): HealthProblem | null {
  if (!hearsLeaderOrMajority(state)) return 'outOfTouch';
  if (hasSlowDisk(state)) return 'slowDisk';
  return isCaughtUp(state) ? null : 'behind';
}

/**
 * Returns why this leader finds a peer unhealthy, or null if it does not. A peer acknowledges only what it has synced,
 * so one with a slow disk appears to be behind.
 */
export function peerHealthProblem(state: Readonly<RaftState>, peer: NodeId): HealthProblem | null {
  const progress = state.leadership?.progress.get(peer);
  if (!progress || !isInTouch(state, progress)) return 'outOfTouch';
  if (lacksCompactedEntries(state, progress)) return 'behind';
  return keepsUp(progress.catchUp, progress.matchIndex) ? null : 'behind';
}

/** True when this node has applied what the leader has committed, apart from the usual lag under load. */
export function isCaughtUp(state: Readonly<RaftState>): boolean {
  const { leadership, staging, catchUp, lastApplied } = state;
  if (leadership && lastApplied >= leadership.noopIndex) return true;
  if (leadership) return catchUp.isCaughtUp;
  return !staging?.leaderId && keepsUp(catchUp, appliedInTerm(state));
}

/**
 * Returns lastApplied, or -1 until this node has applied an entry of the current term. A new leader's commitIndex may be
 * far too low, so reaching it would prove nothing.
 */
function appliedInTerm({ log, currentTerm, lastApplied }: Readonly<RaftState>): number {
  return log.termAt(lastApplied) === currentTerm ? lastApplied : -1;
}

/** Must be called with the leader's commitIndex whenever this node learns it. */
export function trackOwnLag(state: RaftState, leaderCommit: LogIndex): void {
  updateCatchUp(state.catchUp, appliedInTerm(state), leaderCommit, state);
}

/** Must be called when a peer has replied to an AppendEntries. */
export function trackReply(state: RaftState, leadership: Leadership, progress: Progress): void {
  progress.repliedAtMs = state.nowMs;
  trackPeerLag(state, leadership, progress);
}

/** Any entry before a new leader's no-op may be committed already, although its commitIndex does not say so yet. */
function trackPeerLag(state: RaftState, { noopIndex }: Leadership, progress: Progress): void {
  updateCatchUp(
    progress.catchUp,
    progress.matchIndex,
    Math.max(state.commitIndex, noopIndex),
    state,
  );
}

/** Must be called at each heartbeat, so that a peer also falls behind while it is silent. */
export function trackAllLags(state: RaftState, leadership: Leadership): void {
  trackOwnLag(state, state.commitIndex);
  for (const peer of leadership.progress.values()) trackPeerLag(state, leadership, peer);
}

/**
 * Returns the time after which this follower should refuse reads instead of making them wait, or Infinity. A follower that
 * is behind lets reads wait for as long as it makes progress, because after a restart it usually catches up soon.
 */
export function readableUntilMs(state: Readonly<RaftState>): number {
  const { following, catchUp, lastApplied, nowMs, options } = state;
  if (!following) return Infinity;
  if (!canAskLeader(state)) return nowMs;
  if (isCaughtUp(state) || lastApplied >= catchUp.leaderCommit) return Infinity;
  return Math.max(state.advancedAtMs, catchUp.goalAtMs, following.sinceMs) + lagMsMax(options);
}

/** A voter that is out of touch forgets its leader at the next tick, but a learner never does. */
function canAskLeader(state: Readonly<RaftState>): boolean {
  const isStuck = (state.durable.writing?.waitedMs ?? 0) >= lagMsMax(state.options);
  // A node sends nothing before its term is on disk.
  if (isStuck && !isHardStateDurable(state)) return false;
  return isVoter(state.configuration, state.id) || hearsLeaderOrMajority(state);
}

function hearsLeaderOrMajority(state: Readonly<RaftState>): boolean {
  const { leadership, leaderId, leaderHeardAtMs, configuration, nowMs, options } = state;
  if (!leadership)
    return leaderId !== null && nowMs - leaderHeardAtMs < options.electionTimeoutMsMax;
  const heard = configuration.voters.filter((voter) => {
    const progress = leadership.progress.get(voter);
    return progress ? isInTouch(state, progress) : voter === state.id;
  });
  return heard.length >= majority(configuration.voters.length);
}

function isInTouch({ nowMs, options }: Readonly<RaftState>, progress: Progress): boolean {
  const silentMs =
    nowMs - Math.max(progress.repliedAtMs, progress.contactAtMs, progress.excusedUntilMs);
  return silentMs < options.electionTimeoutMsMax && progress.ackedRound > progress.lostRound;
}

function lacksCompactedEntries({ log }: Readonly<RaftState>, { nextIndex }: Progress): boolean {
  return nextIndex <= log.base.index;
}

/** A write hangs once it has taken this long. Until then, the others usually commit without it (10.2.1). */
export function hungWriteMs(options: Pick<RaftOptions, 'electionTimeoutMsMax'>): number {
  return 10 * options.electionTimeoutMsMax;
}

/** How long the write in flight is likely to take: at least as long as the previous one. */
export function expectedWriteMs({ durable }: Readonly<RaftState>): number {
  return durable.writing ? Math.max(durable.writing.waitedMs, durable.lastWaitedMs) : 0;
}

/** True while this node waits for a disk whose writes take longer than an election timeout. */
export function hasSlowDisk(state: Readonly<RaftState>): boolean {
  return expectedWriteMs(state) >= state.options.electionTimeoutMsMax;
}

/**
 * True when this leader's peers could elect another leader, but cannot commit without its slow disk, because too many
 * of them wait for a snapshot from that disk.
 */
export function isDiskBlockingCommits(state: Readonly<RaftState>): boolean {
  const { leadership, configuration } = state;
  if (!leadership || !hasSlowDisk(state)) return false;
  const reached = configuration.voters
    .flatMap((voter) => leadership.progress.get(voter) ?? [])
    .filter((progress) => isInTouch(state, progress));
  const storing = reached.filter((progress) => !lacksCompactedEntries(state, progress));
  const quorum = majority(configuration.voters.length);
  return reached.length >= quorum && storing.length < quorum;
}
