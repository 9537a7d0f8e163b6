/**
 * Heartbeat rounds, ReadIndex and leases (6.4, 6.4.1). This file only determines a read index for each read id. The
 * replica executes the read (src/core/replica/pending-reads.ts).
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 *
 * Reads share the heartbeats. A separate broadcast for reads would add messages and a second kind of acknowledgement.
 * The leader sends the heartbeats for a read to all followers, although that makes every follower do some work. If the
 * leader asked only enough followers for a majority, it would have to wait for those followers even when others were
 * faster. And if one of the chosen followers had failed, the read would have to wait for the next heartbeat.
 */

import { assertPresent } from '../../base/index.ts';
import type { LeadershipProof, ReadIndex, ReadIndexReply } from '../messages.ts';
import { send } from '../outbox.ts';
import { maybeRepeatProbe } from '../progress.ts';
import { reachedByMajority } from '../quorum.ts';
import type { Leadership, RaftState, ReadRequest, Round, Rounds } from '../state.ts';
import type { LogIndex } from '../types.ts';
import { trackAllLags } from './health.ts';

/**
 * Requests a read index (6.4): the leader's commitIndex at some point after the read arrived, released once the leader
 * has confirmed its leadership. One heartbeat round serves many reads.
 *
 * The result appears in `readResults`, immediately or after the round. If a follower's ReadIndex or its reply is lost,
 * there is no result and the caller must retry.
 */
export function requestRead(state: RaftState, readId: number, proof: LeadershipProof): void {
  if (state.leadership) {
    takeRead(state, { readId, from: state.id }, proof);
  } else if (state.leaderId !== null) {
    const { id: from, leaderId: to, currentTerm: term } = state;
    send(state, { type: 'ReadIndex', from, to, term, readId, proof });
  } else {
    state.readResults.push({ readId, index: null });
  }
}

export function handleReadIndex(state: RaftState, message: ReadIndex): void {
  takeRead(state, { readId: message.readId, from: message.from }, message.proof);
}

function takeRead(state: RaftState, read: ReadRequest, proof: LeadershipProof): void {
  const rounds = state.leadership?.rounds;
  if (!rounds) answerRead(state, read, null);
  else if (proof === 'lease' && hasLease(state)) answerRead(state, read, state.commitIndex);
  else if (countWaitingReads(rounds) >= state.options.readsWaitingMax)
    answerRead(state, read, null);
  else rounds.waitingReads.push(read);
}

function countWaitingReads({ waitingReads: waiting, unconfirmed }: Rounds): number {
  return unconfirmed.reduce((sum, round) => sum + round.reads.length, waiting.length);
}

/**
 * True while no other leader can have been elected, because a majority heard from this leader within the minimum
 * election timeout (6.4.1). This requires followers to refuse votes during that time (4.2.3), so there is no lease
 * without `checkQuorum` or with `fastFailover`.
 */
export function hasLease(state: Readonly<RaftState>, nowMs = state.nowMs): boolean {
  const { leadership, options } = state;
  if (!options.checkQuorum || options.fastFailover) return false;
  if (!leadership || leadership.mayBeDeposed || !hasCommittedInCurrentTerm(state)) return false;
  const { confirmed, confirmedStartMs, leaseVoidThrough } = leadership.rounds;
  if (confirmed <= leaseVoidThrough) return false;
  return nowMs - confirmedStartMs < options.electionTimeoutMsMin * leaseShare;
}

/** Invalidates this leader's lease until a majority answers a heartbeat round started after this call. */
export function voidLease({ leadership }: RaftState): void {
  if (leadership) leadership.rounds.leaseVoidThrough = leadership.rounds.latest;
}

/** A lease lasts this share of the smallest election timeout; the rest allows for clock drift. */
export const leaseShare = 0.8;

export function handleReadIndexReply(state: RaftState, message: ReadIndexReply): void {
  if (message.term !== state.currentTerm) return;
  // Ignore a late refusal from a former leader: the read is retried with the new leader, possibly this node.
  if (message.index === null && message.from !== state.leaderId) return;
  state.readResults.push({ readId: message.readId, index: message.index });
}

/** Starts a heartbeat round for the waiting reads, unless a round with reads is already in flight. */
export function maybeStartReadRound(state: RaftState): void {
  const { rounds } = assertPresent(state.leadership, 'only a leader starts rounds');
  if (rounds.waitingReads.length === 0 || !hasCommittedInCurrentTerm(state)) return;
  if (rounds.unconfirmed.some((round) => round.reads.length > 0)) return;
  startRound(state);
}

/** Starts a new round of heartbeats to all peers once the heartbeat interval has passed (3.4). */
export function maybeSendHeartbeats(state: RaftState): void {
  const { leadership } = state;
  if (!leadership || state.nowMs < leadership.heartbeatDeadlineMs) return;
  leadership.heartbeatDeadlineMs = state.nowMs + state.options.heartbeatIntervalMs;
  for (const progress of leadership.progress.values()) maybeRepeatProbe(progress);
  trackAllLags(state, leadership);
  startRound(state);
}

/** Starts a round of heartbeats for the pending reads, and returns its number. `replicate` sends the messages later. */
export function startRound(state: RaftState): number {
  const leadership = assertPresent(state.leadership, 'only a leader starts rounds');
  const { rounds } = leadership;
  rounds.latest += 1;
  const reads = hasCommittedInCurrentTerm(state) ? rounds.waitingReads.splice(0) : [];
  const { latest: number, unconfirmed } = rounds;
  unconfirmed.push({ number, startMs: state.nowMs, readIndex: state.commitIndex, reads });
  if (unconfirmed.length > roundsMax) mergeOldestRounds(unconfirmed);
  confirmRounds(state);
  return number;
}

/** The limit on heartbeat rounds awaiting a majority. With CheckQuorum, a leader steps down before reaching it. */
const roundsMax = 64;

/** Merges the two oldest heartbeat rounds. This is safe: reads that waited for the older one just wait longer. */
function mergeOldestRounds(unconfirmed: Round[]): void {
  const oldest = unconfirmed.shift();
  unconfirmed[0]?.reads.unshift(...(oldest?.reads ?? []));
}

/** True once the leader's no-op is committed. Only then does it know what earlier leaders committed (6.4). */
export function hasCommittedInCurrentTerm(state: RaftState): boolean {
  const { noopIndex } = assertPresent(state.leadership, 'only a leader has a no-op');
  return state.commitIndex >= noopIndex;
}

/** Lets pending reads proceed once a majority has answered their round of heartbeats, or a later round. */
export function confirmRounds(state: RaftState): void {
  const { leadership } = state;
  if (!leadership || leadership.rounds.unconfirmed.length === 0) return;
  const { unconfirmed } = leadership.rounds;
  const confirmed = confirmedRound(state, leadership);
  while (unconfirmed[0] !== undefined && unconfirmed[0].number <= confirmed) {
    const round = unconfirmed.shift() as Round;
    leadership.rounds.confirmedStartMs = round.startMs;
    leadership.rounds.confirmed = round.number;
    for (const read of round.reads) answerRead(state, read, round.readIndex);
  }
}

function confirmedRound(state: RaftState, { progress, rounds }: Leadership): number {
  return reachedByMajority(
    state.configuration.voters.map((voter) =>
      voter === state.id ? rounds.latest : (progress.get(voter)?.ackedRound ?? 0),
    ),
  );
}

function answerRead(
  state: RaftState,
  { readId, from: to }: ReadRequest,
  index: LogIndex | null,
): void {
  if (to === state.id) {
    state.readResults.push({ readId, index });
    return;
  }
  const { id: from, currentTerm: term } = state;
  send(state, { type: 'ReadIndexReply', from, to, term, readId, index });
}
