/**
 * Elections (3.4) with PreVote (9.6), and how long a leader counts as alive (4.2.3, 6.2). Every vote is
 * granted or refused here.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { peersOf } from './configuration.ts';
import { leaderHeardAtMs, majorityContactMs } from './extensions/contact.ts';
import { keepTermVotes, mustUsePreVote } from './extensions/late-votes.ts';
import { endLongTurn } from './extensions/long-turn.ts';
import { startRound } from './extensions/read-index.ts';
import { isVoteDelayed } from './extensions/slow-disk.ts';
import { isBlankJoiner, isOwnVoter } from './extensions/store-ids.ts';
import { mayTakeOver } from './extensions/transfer.ts';
import type {
  Message,
  PreVote,
  PreVoteReply,
  RequestVote,
  RequestVoteReply,
  TimeoutNow,
} from './messages.ts';
import { isHardStateDurable, send } from './outbox.ts';
import { newProgress } from './progress.ts';
import { countVotes } from './quorum.ts';
import type { CampaignReason, LogEnds, VoteRefusal } from './reasons.ts';
import { appendToOwnLog } from './replication.ts';
import {
  becomeFollower,
  enterTerm,
  resetElectionTimer,
  setLeader,
  startElectionTimer,
} from './roles.ts';
import type { RaftState } from './state.ts';
import { emitElectionFailed, tallyOf } from './tally.ts';
import { beforeLog, entryBytes, type NodeId, successor } from './types.ts';

/** Starts a campaign after an election timeout without a message from a leader (3.4). */
export function handleElectionTimeout(state: RaftState, reason: CampaignReason): void {
  if (!mayCampaign(state) || isVoteDelayed(state)) {
    resetElectionTimer(state);
    return;
  }
  if (state.role === 'candidate') emitElectionFailed(state);
  if (state.options.preVote || mustUsePreVote(state)) becomePreCandidate(state, reason);
  else becomeCandidate(state, reason);
}

/**
 * True for voters, and for a voter whose removal is not yet known to be committed: it may be the only node with that
 * entry, and then no other node can be elected (4.2.2, Figure 4.6). Only the latest configuration change can be
 * uncommitted, because changes are made one at a time.
 */
function mayCampaign(state: RaftState): boolean {
  if (isOwnVoter(state, state.configuration)) return true;
  const { previousConfiguration: previous, configurationIndex } = state.log;
  return previous !== null && configurationIndex > state.commitIndex && isOwnVoter(state, previous);
}

/** Starts an election immediately and without PreVote, because the leader requested it (3.10). */
export function handleTimeoutNow(state: RaftState, message: TimeoutNow): void {
  if (!mayTakeOver(state, message)) return;
  becomeCandidate(state, { type: 'askedByLeader', leader: message.from });
}

/**
 * Handles a broken connection to a peer, whose process may have died. A leader counts the peer as out of touch. A
 * follower that loses its leader cancels any timeout extension that the leader requested (long-turn.ts), and with
 * `fastFailover` it campaigns within a heartbeat interval.
 */
export function handlePeerLost(state: RaftState, peer: NodeId): void {
  const { leadership } = state;
  const progress = leadership?.progress.get(peer);
  if (leadership && progress) progress.lostRound = leadership.rounds.latest;
  if (leadership || state.leaderId !== peer) return;
  if (!state.options.fastFailover) {
    endLongTurn(state);
    return;
  }
  becomeFollower(state, state.currentTerm, null, { type: 'connectionLost', leader: peer });
  state.leaderHeardAtMs = Number.NEGATIVE_INFINITY;
  startElectionTimer(state, state.prng.below(state.options.heartbeatIntervalMs));
}

/** Asks the other voters whether they would vote for this node. The term does not change (9.6). */
function becomePreCandidate(state: RaftState, reason: CampaignReason): void {
  state.role = 'preCandidate';
  startCampaign(state);
  const term = successor(state.currentTerm);
  state.events.push({ type: 'becamePreCandidate', term, reason });
  for (const to of otherVoters(state)) {
    send(state, { type: 'PreVote', from: state.id, to, term, ...lastLogIndexAndTerm(state) });
  }
  maybeFinishCampaign(state);
}

/**
 * Starts a term, votes for this node, and asks the other voters for their votes (3.4). The term must be new: in its old
 * term this node may have voted for another candidate, and a second vote could give that term two leaders.
 */
function becomeCandidate(state: RaftState, reason: CampaignReason): void {
  enterTerm(state, successor(state.currentTerm));
  state.role = 'candidate';
  state.votedFor = state.id;
  keepTermVotes(state);
  startCampaign(state);
  const { id: from, currentTerm: term } = state;
  state.events.push({ type: 'becameCandidate', term, reason });
  const isTransfer = reason.type === 'askedByLeader';
  for (const to of otherVoters(state)) {
    send(state, { type: 'RequestVote', from, to, term, isTransfer, ...lastLogIndexAndTerm(state) });
  }
  maybeFinishCampaign(state);
}

function startCampaign(state: RaftState): void {
  state.leaderId = null;
  state.following = null;
  state.votes.clear();
  state.votes.set(state.id, true);
  resetElectionTimer(state);
}

function otherVoters({ configuration, id }: RaftState): NodeId[] {
  return configuration.voters.filter((voter) => voter !== id);
}

function lastLogIndexAndTerm({
  log: { lastIndex: lastLogIndex, lastTerm: lastLogTerm },
}: RaftState) {
  return { lastLogIndex, lastLogTerm };
}

/**
 * Becomes leader, appends a no-op (6.4), and sends heartbeats immediately to prevent new elections (3.4). Until the no-op
 * is committed, commitIndex may lie below entries that earlier leaders committed, so a read could miss a write.
 */
function becomeLeader(state: RaftState): void {
  const { log, nowMs, configuration } = state;
  const peers = peersOf(configuration, state.id);
  const uncommitted = log.slice(successor(state.commitIndex), log.lastIndex, Infinity);
  const reason = { type: 'majority', ...tallyOf(state) } as const;
  state.role = 'leader';
  setLeader(state, state.id);
  state.votes.clear();
  state.leadership = {
    progress: new Map(peers.map((peer) => [peer, newProgress(log.lastIndex, nowMs, 1)])),
    heartbeatDeadlineMs: nowMs + state.options.heartbeatIntervalMs,
    noopIndex: successor(log.lastIndex),
    rounds: {
      latest: 0,
      unconfirmed: [],
      confirmedStartMs: nowMs,
      confirmed: 0,
      leaseVoidThrough: 0,
      waitingReads: [],
    },
    uncommittedBytes: uncommitted.reduce((sum, entry) => sum + entryBytes(entry), 0),
    logTimeMs: 0,
    transfer: null,
    mayBeDeposed: false,
    settledConfigurationIndex: beforeLog,
    peerDisks: { index: beforeLog, isIndexNew: false, dueMs: nowMs, quick: [] },
  };
  appendToOwnLog(state, 'noop', '');
  state.events.push({ type: 'becameLeader', term: state.currentTerm, reason });
  startRound(state);
}

/**
 * Ends a campaign that is decided. The node's own vote counts only once it is durable (3.8). Otherwise it could lead,
 * crash, forget the term, and help to elect a second leader in it.
 */
export function maybeFinishCampaign(state: RaftState): void {
  const isCandidate = state.role === 'candidate';
  if (!isCandidate && state.role !== 'preCandidate') return;
  if (isCandidate && !isHardStateDurable(state)) return;
  const result = countVotes(state.configuration.voters, state.votes);
  if (result === 'lost') becomeFollower(state, state.currentTerm, null, { type: 'electionLost' });
  if (result !== 'won') return;
  if (isCandidate) becomeLeader(state);
  else becomeCandidate(state, { type: 'preVotesGranted', ...tallyOf(state) });
}

/** Grants a PreVote only if this node knows no live leader and could grant the vote (9.6). */
export function handlePreVote(state: RaftState, message: PreVote): void {
  const { from: candidate, term: askedTerm } = message;
  const reason = preVoteRefusal(state, message);
  if (reason) state.events.push({ type: 'preVoteRefused', term: askedTerm, candidate, reason });
  const term = reason ? state.currentTerm : askedTerm;
  const voteGranted = reason === null;
  send(state, { type: 'PreVoteReply', from: state.id, to: candidate, term, voteGranted });
}

/** Grants one vote per term, to the first candidate whose log is at least as up to date (3.4, 3.6.1). */
export function handleRequestVote(state: RaftState, message: RequestVote): void {
  if (isBlankJoiner(state)) return;
  const { from: candidate } = message;
  const reason = voteRefusal(state, message);
  if (reason) state.events.push({ type: 'voteRefused', term: message.term, candidate, reason });
  else vote(state, message);
  const { id: from, currentTerm: term } = state;
  const voteGranted = reason === null;
  send(state, { type: 'RequestVoteReply', from, to: candidate, term, voteGranted });
}

function vote(state: RaftState, message: RequestVote): void {
  const { from: candidate } = message;
  if (state.votedFor === null) {
    const reason = { type: 'logUpToDate', ...logEnds(state, message) } as const;
    state.events.push({ type: 'votedFor', term: state.currentTerm, candidate, reason });
  }
  state.votedFor = candidate;
  resetElectionTimer(state);
}

/** Returns why a PreVote must be refused (stale term, live leader or outdated log), or null to grant it (9.6). */
function preVoteRefusal(state: RaftState, message: PreVote): VoteRefusal | null {
  if (message.term <= state.currentTerm) return staleTerm(state);
  return liveLeader(state) ?? logBehind(state, message);
}

/** Returns why a vote must be refused, or null to grant it (3.4, 3.6.1). */
function voteRefusal(state: RaftState, message: RequestVote): VoteRefusal | null {
  // Only the vote of the current term is remembered, so a vote in an older term could be this node's second there.
  if (message.term !== state.currentTerm) return staleTerm(state);
  return mayNotVoteFor(state, message) ?? logBehind(state, message);
}

/**
 * Refuses a candidate if this node voted for another one in this term. With two votes from one node, two candidates
 * could each reach a majority, and write different entries at the same index in the same term.
 *
 * If it has not voted yet, it refuses while a leader is alive, even one of an older term (4.2.3). Otherwise a new leader
 * could commit writes while the old one still holds its lease, and answers reads without them (6.4.1).
 */
function mayNotVoteFor(state: RaftState, { from, isTransfer }: RequestVote): VoteRefusal | null {
  const { votedFor, options } = state;
  if (votedFor !== null) return votedFor === from ? null : { type: 'votedAlready', votedFor };
  return isTransfer || !options.checkQuorum ? null : liveLeader(state);
}

function staleTerm({ currentTerm }: RaftState): VoteRefusal {
  return { type: 'staleTerm', currentTerm };
}

/** Returns a vote refusal if a leader was heard from within the minimum election timeout (4.2.3). */
function liveLeader(state: RaftState): VoteRefusal | null {
  const { nowMs, leaderId: leader, options } = state;
  const protectedMs = options.electionTimeoutMsMin;
  const silentMs = nowMs - leaderHeardAtMs(state);
  if (silentMs >= protectedMs) return null;
  return {
    type: 'leaderAlive',
    leader,
    heardMsAgo: Math.max(0, Math.round(silentMs)),
    protectedMs,
  };
}

/**
 * The election restriction (3.6.1). Every majority includes a node that holds each committed entry. If that node voted
 * for a candidate without the entry, the new leader would overwrite a write that a client has seen succeed.
 */
function logBehind(state: RaftState, message: PreVote | RequestVote): VoteRefusal | null {
  const isUpToDate = state.log.isCandidateUpToDate(message.lastLogIndex, message.lastLogTerm);
  return isUpToDate ? null : { type: 'logBehind', ...logEnds(state, message) };
}

/** Returns the last index and term of this node's log and of the candidate's. */
function logEnds({ log }: RaftState, message: PreVote | RequestVote): LogEnds {
  return {
    lastLogIndex: log.lastIndex,
    lastLogTerm: log.lastTerm,
    candidateLastLogIndex: message.lastLogIndex,
    candidateLastLogTerm: message.lastLogTerm,
  };
}

/**
 * True when a higher-term message from a non-leader must be ignored because a leader is alive (4.2.3). Call it before
 * adopting the term, which would depose that leader. An ignored RequestVote gets no reply, but emits a `voteRefused`
 * event.
 */
export function protectLiveLeader(state: RaftState, message: Message): boolean {
  const reason = state.options.checkQuorum ? liveLeader(state) : null;
  if (!reason || mayEndLiveTerm(state, message)) return false;
  if (message.type === 'RequestVote') {
    state.events.push({ type: 'voteRefused', term: message.term, candidate: message.from, reason });
  }
  return true;
}

/**
 * True when a higher-term message may depose a live leader: a RequestVote from a leadership transfer (3.10), or a
 * follower's message to this leader, because that follower could not rejoin otherwise. Late vote replies do not
 * qualify, nor does a LongTurn, which may be a warning of late votes: a follower that adopted their term would depose its leader.
 */
function mayEndLiveTerm({ leadership }: RaftState, message: Message): boolean {
  if (message.type === 'RequestVote') return message.isTransfer;
  const isElection = ['PreVoteReply', 'RequestVoteReply', 'LongTurn'].includes(message.type);
  return leadership !== null && !isElection;
}

export function handlePreVoteReply(state: RaftState, message: PreVoteReply): void {
  if (state.role !== 'preCandidate') return;
  if (message.voteGranted && message.term !== successor(state.currentTerm)) return;
  state.votes.set(message.from, message.voteGranted);
  maybeFinishCampaign(state);
}

export function handleRequestVoteReply(state: RaftState, message: RequestVoteReply): void {
  // A vote from an earlier term must not count: in this term, its sender may have voted for another candidate.
  if (state.role !== 'candidate' || message.term !== state.currentTerm) return;
  // A vote is never taken back. A refusal that follows it is a late reply to an earlier request, and counting it could
  // end a campaign that has been won.
  if (!state.votes.get(message.from)) state.votes.set(message.from, message.voteGranted);
  maybeFinishCampaign(state);
}

/** Steps down when a leader had no contact with a majority for an election timeout (6.2). */
export function checkQuorum(state: RaftState): void {
  if (state.nowMs < quorumDeadlineMs(state)) return;
  const silentMs = Math.round(state.nowMs - leaderHeardAtMs(state));
  becomeFollower(state, state.currentTerm, null, { type: 'noMajority', silentMs });
}

/** Returns the time at which this leader steps down unless a majority answers first. */
export function quorumDeadlineMs(state: Readonly<RaftState>): number {
  const { leadership, options } = state;
  if (!leadership || !options.checkQuorum) return Number.POSITIVE_INFINITY;
  return majorityContactMs(state, leadership) + options.electionTimeoutMsMax;
}
