/**
 * Log replication (3.5) and commit (3.6.2): both ends of AppendEntries. A leader's messages are
 * made in `replicate` and a follower's replies in `maybeSendAppendEntriesReply`, each once per
 * `Raft.drainReady`. Snapshots for peers that lack too much are left to snapshot-sending.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 */

import { assert, assertPresent } from '../base/index.ts';
import { recordContact } from './extensions/contact.ts';
import { handleDiskTest, isTestingDisk, recordDiskTest } from './extensions/disk-test.ts';
import { trackOwnLag, trackReply } from './extensions/health.ts';
import { forgetMatchIndex, hasLostEntries } from './extensions/lost-entries.ts';
import { confirmRounds } from './extensions/read-index.ts';
import type { RaftLog } from './log.ts';
import { appendEntry, commitThrough, truncateFrom } from './log-changes.ts';
import type { AppendEntries, AppendEntriesReply, InstallSnapshot, Rejection } from './messages.ts';
import type { RaftOptions } from './options.ts';
import { send } from './outbox.ts';
import { becomeProbe, isWindowFull, type Progress, recordMatch, recordSent } from './progress.ts';
import { reachedByMajority } from './quorum.ts';
import { becomeFollower, resetElectionTimer } from './roles.ts';
import { matchIndexMinOf } from './snapshots/log-eviction.ts';
import { maybeDropReceivedChunks } from './snapshots/snapshot.ts';
import { maybeResendChunks, startSendingSnapshot } from './snapshots/snapshot-sending.ts';
import type { FollowerState, Leadership, RaftState } from './state.ts';
import {
  beforeLog,
  type Entry,
  type EntryKind,
  entryBytes,
  type LogIndex,
  maxIndex,
  minIndex,
  type NodeId,
  noTerm,
  predecessor,
  successor,
} from './types.ts';

/**
 * Appends an entry to this leader's log (3.5). The next `replicate` sends it to the peers.
 * @throws {LetoError} LETO_ASSERTION when this node does not lead.
 */
export function appendToOwnLog(state: RaftState, kind: EntryKind, data: string): LogIndex {
  const leadership = assertPresent(state.leadership, 'only a leader appends');
  const index = successor(state.log.lastIndex);
  const entry: Entry = { index, term: state.currentTerm, kind, data };
  appendEntry(state, entry);
  leadership.uncommittedBytes += entryBytes(entry);
  return index;
}

/**
 * Sends each peer its missing entries, as far as its window allows, and any new heartbeat round. Peers are served
 * round-robin, so that one peer's backlog does not starve the others. One call stops at `sendBytesPerTurnMax`, so that
 * heartbeats are not delayed; later calls send the rest (see `hasMoreToSend`).
 */
export function replicate(state: RaftState): void {
  const leadership = assertPresent(state.leadership, 'only a leader replicates');
  if (!mayReplicate(state, leadership)) return;
  leadership.progress.forEach((progress, peer) => {
    maybeSendSnapshot(state, peer, progress);
  });
  let sentBytes = 0;
  let sentBefore: number;
  do {
    sentBefore = sentBytes;
    leadership.progress.forEach((progress, peer) => {
      sentBytes += maybeSendNext(state, leadership, peer, progress);
    });
  } while (sentBytes > sentBefore && sentBytes < state.options.sendBytesPerTurnMax);
}

function maybeSendSnapshot(state: RaftState, peer: NodeId, progress: Progress): void {
  const { log, snapshot } = state;
  // A snapshot helps a peer only if the in-memory log continues from it. If later entries were evicted from memory
  // (log-eviction.ts), lagging peers must wait for a newer snapshot.
  const reachesLog = snapshot.index >= log.base.index;
  if (reachesLog && progress.mode !== 'snapshot' && progress.nextIndex <= log.base.index) {
    startSendingSnapshot(state, peer, progress);
  }
  if (progress.sending) maybeResendChunks(state, peer, progress);
}

/** True when a peer could be sent more entries right now, because `replicate` stopped at its byte limit. */
export function hasMoreToSend({ leadership, log, options }: Readonly<RaftState>): boolean {
  if (!leadership) return false;
  for (const progress of leadership.progress.values()) {
    if (mayBeSentEntries(progress, log, options)) return true;
  }
  return false;
}

/** True if a peer needs a snapshot, the latest heartbeat or entries. Otherwise `replicate` has nothing to do. */
export function mayReplicate(
  { log, options }: Readonly<RaftState>,
  leadership: Leadership,
): boolean {
  for (const progress of leadership.progress.values()) {
    const needsSnapshot = progress.nextIndex <= log.base.index || progress.sending !== null;
    const lacksRound = progress.sentRound < leadership.rounds.latest;
    if (needsSnapshot || lacksRound || mayBeSentEntries(progress, log, options)) return true;
  }
  return false;
}

function mayBeSentEntries(progress: Progress, log: RaftLog, options: RaftOptions): boolean {
  // Compacted entries cannot be sent; the peer needs a snapshot instead.
  const isInLog = progress.nextIndex > log.base.index && progress.nextIndex <= log.lastIndex;
  return isInLog && !isWindowFull(progress, options);
}

/**
 * Sends a peer one AppendEntries if it lacks entries or has not been sent the latest heartbeat.
 * @returns The size of the entries that were sent.
 */
function maybeSendNext(
  state: RaftState,
  leadership: Leadership,
  peer: NodeId,
  progress: Progress,
): number {
  const { log, options } = state;
  const lacksEntries = mayBeSentEntries(progress, log, options);
  if (!lacksEntries && progress.sentRound >= leadership.rounds.latest) return 0;
  const entries = lacksEntries
    ? log.slice(progress.nextIndex, log.lastIndex, options.appendBytesMax)
    : [];
  return sendAppendEntries(state, leadership, peer, progress, entries);
}

/** Sends a peer the commitIndex, without entries. */
export function sendCommitIndex(state: RaftState, peer: NodeId): void {
  const leadership = assertPresent(state.leadership, 'only a leader replicates');
  const progress = leadership.progress.get(peer);
  if (progress) sendAppendEntries(state, leadership, peer, progress, []);
}

function sendAppendEntries(
  state: RaftState,
  leadership: Leadership,
  peer: NodeId,
  progress: Progress,
  entries: readonly Entry[],
): number {
  // A peer whose next entry is compacted still needs heartbeats. prevLogIndex 0 always passes its consistency check.
  const isBehind = progress.nextIndex <= state.log.base.index;
  const prevLogIndex = isBehind ? beforeLog : predecessor(progress.nextIndex);
  const prevLogTerm = isBehind ? noTerm : state.log.termAt(prevLogIndex);
  const message: AppendEntries = {
    type: 'AppendEntries',
    from: state.id,
    to: peer,
    term: state.currentTerm,
    prevLogIndex,
    prevLogTerm: assertPresent(prevLogTerm, 'prevLogIndex is not in the log'),
    entries,
    leaderCommit: state.commitIndex,
    matchIndexMin: matchIndexMinOf(state),
    logTimeMs: leadership.logTimeMs,
    round: leadership.rounds.latest,
  };
  const { diskTest } = progress;
  send(state, diskTest === 0 ? message : { ...message, diskTest });
  progress.sentRound = leadership.rounds.latest;
  const last = entries.at(-1);
  if (!last) return 0;
  const bytes = entries.reduce((sum, entry) => sum + entryBytes(entry), 0);
  recordSent(progress, last.index, bytes);
  return bytes;
}

/** Handles AppendEntries (Figure 3.1). If the message had a higher term, the caller has already adopted it. */
export function handleAppendEntries(state: RaftState, message: AppendEntries): void {
  // A deposed leader would otherwise overwrite entries that its successor has committed.
  if (message.term < state.currentTerm) {
    rejectStaleLeader(state, message);
    return;
  }
  const following = followLeader(state, message.from);
  trackOwnLag(state, message.leaderCommit);
  handleDiskTest(state, following, message);
  const roundIsNew = message.round > following.round;
  if (roundIsNew) following.round = message.round;
  if (!matchesPrev(state, message)) {
    sendRejection(state, following, message.prevLogIndex);
    return;
  }
  appendNewEntries(state, message.entries);
  const lastNewIndex = (message.prevLogIndex + message.entries.length) as LogIndex;
  following.matchIndex = maxIndex(following.matchIndex, lastNewIndex);
  following.matchIndexMin = message.matchIndexMin;
  // Entries after this message's last one are unchecked. They may be left from an old leader, and committing them would
  // apply commands that no other node applies.
  commitThrough(state, minIndex(message.leaderCommit, lastNewIndex));
  maybeDropReceivedChunks(state);
  if (roundIsNew || following.matchIndex <= state.durable.lastIndex) following.replyIsDue = true;
}

/**
 * Follows the sender of an AppendEntries or InstallSnapshot of this term. It won the election of
 * the term, so a candidate gives up (3.4).
 * @throws {LetoError} LETO_ASSERTION when the term has another leader already.
 */
export function followLeader(state: RaftState, leaderId: NodeId): FollowerState {
  assert(state.role !== 'leader', 'two leaders in one term', state.currentTerm, leaderId);
  if (state.role !== 'follower' || state.leaderId !== leaderId) {
    assert(state.leaderId === null, 'two leaders in one term', state.leaderId, leaderId);
    becomeFollower(state, state.currentTerm, leaderId, { type: 'leaderHeard', leader: leaderId });
  }
  state.leaderHeardAtMs = state.nowMs;
  resetElectionTimer(state);
  return assertPresent(state.following, 'a follower with a leader has no follower state');
}

/**
 * The consistency check of AppendEntries. Without it, new entries could follow a prefix that differs from the leader's,
 * and committing them would commit that prefix too. Compacted entries are committed, so they always match.
 */
function matchesPrev(state: RaftState, message: AppendEntries): boolean {
  if (message.prevLogIndex < state.log.base.index) return true;
  return state.log.matches(message.prevLogIndex, message.prevLogTerm);
}

/**
 * Steps 3 and 4 of AppendEntries (Figure 3.1). Entries are removed only from a conflict on. Otherwise a delayed message
 * with fewer entries would remove some that this node has acknowledged, and that the leader counts toward a majority.
 */
function appendNewEntries(state: RaftState, entries: readonly Entry[]): void {
  for (const entry of entries) {
    if (entry.index <= state.log.base.index) continue;
    if (entry.index <= state.log.lastIndex) {
      if (state.log.matches(entry.index, entry.term)) continue;
      truncateFrom(state, entry.index, entry.term);
    }
    appendEntry(state, entry);
  }
}

function sendRejection(state: RaftState, following: FollowerState, prevLogIndex: LogIndex): void {
  const { log } = state;
  const conflictTerm = log.termAt(prevLogIndex) ?? null;
  sendAppendEntriesReply(state, following, {
    prevLogIndex,
    conflictTerm,
    conflictIndex:
      conflictTerm === null ? successor(log.lastIndex) : log.firstIndexOfTermAt(prevLogIndex),
  });
}

/** Answers a leader of an older term, which steps down because of the higher term (3.3). */
export function rejectStaleLeader(
  state: RaftState,
  message: AppendEntries | InstallSnapshot,
): void {
  send(state, {
    type: 'AppendEntriesReply',
    from: state.id,
    to: message.from,
    term: state.currentTerm,
    round: 0,
    matchIndex: beforeLog,
    rejection: null,
  });
}

/** Replies to the leader if it is owed a reply, or if more of its entries have reached our disk (Figure 3.1). */
export function maybeSendAppendEntriesReply(state: RaftState): void {
  const { following } = state;
  if (following && owesReply(state, following)) sendAppendEntriesReply(state, following, null);
}

export function owesReply({ durable }: Readonly<RaftState>, following: FollowerState): boolean {
  const { replyIsDue, matchIndex, ackedIndex } = following;
  return replyIsDue || minIndex(matchIndex, durable.lastIndex) > ackedIndex;
}

function sendAppendEntriesReply(
  state: RaftState,
  following: FollowerState,
  rejection: Rejection | null,
): void {
  // An entry that is acknowledged before it is synced could be committed, and then be lost in a crash.
  const matchIndex = minIndex(following.matchIndex, state.durable.lastIndex);
  const reply: AppendEntriesReply = {
    type: 'AppendEntriesReply',
    from: state.id,
    to: assertPresent(state.leaderId, 'a reply without a known leader'),
    term: state.currentTerm,
    round: following.round,
    matchIndex,
    rejection,
  };
  send(state, isTestingDisk(state) ? { ...reply, isTestingDisk: true } : reply);
  following.ackedIndex = matchIndex;
  following.replyIsDue = false;
}

export function handleAppendEntriesReply(state: RaftState, message: AppendEntriesReply): void {
  // A reply from an earlier term describes a log that may have been overwritten since. Counting it could commit an entry
  // that no majority holds.
  if (message.term !== state.currentTerm) return;
  const { leadership } = state;
  const progress = leadership?.progress.get(message.from);
  // The same goes for a reply that was sent before the peer lost entries, or rejoined with an empty disk.
  if (!leadership || !progress || message.round < progress.firstRound) return;
  assert(message.matchIndex <= state.log.lastIndex, "a peer's matchIndex is past the leader's log");
  recordContact(state, leadership, progress, message);
  progress.ackedRound = Math.max(progress.ackedRound, message.round);
  recordDiskTest(progress, message);
  if (hasLostEntries(progress, message)) forgetMatchIndex(state, leadership, progress, message);
  if (message.rejection) handleRejection(state, progress, message.rejection);
  else if (message.matchIndex >= state.log.base.index || progress.mode !== 'snapshot') {
    if (message.matchIndex > progress.matchIndex) progress.matchRound = leadership.rounds.latest;
    recordMatch(progress, message.matchIndex);
  }
  maybeAdvanceCommitIndex(state);
  trackReply(state, leadership, progress);
  confirmRounds(state);
}

/** Lowers nextIndex by a whole term at a time (3.5), but never to an index known to match. */
function handleRejection(state: RaftState, progress: Progress, rejection: Rejection): void {
  const { prevLogIndex, conflictTerm, conflictIndex } = rejection;
  const isStale =
    progress.mode === 'snapshot' ||
    prevLogIndex <= progress.matchIndex ||
    (progress.mode === 'probe' && prevLogIndex !== predecessor(progress.nextIndex)) ||
    prevLogIndex >= progress.nextIndex;
  if (isStale) return;
  let nextIndex = conflictIndex;
  if (conflictTerm !== null) {
    const candidate = state.log.lastIndexWithTermAtMost(conflictTerm, prevLogIndex);
    nextIndex = successor(candidate);
    if (state.log.termAt(candidate) !== conflictTerm)
      nextIndex = minIndex(nextIndex, conflictIndex);
  }
  becomeProbe(progress, maxIndex(nextIndex, successor(progress.matchIndex)));
}

/**
 * Commits what a majority holds, by counting only entries of the leader's own term; older entries
 * are committed with them (3.6.2). An older entry is not safe just because a majority holds it: a node whose last entry
 * has a higher term could still be elected, and would overwrite it (Figure 3.7).
 *
 * The leader counts itself like any other voter, by what its own disk holds (10.2.1). If it counted its log in memory,
 * its crash could leave a committed entry on only a minority.
 */
export function maybeAdvanceCommitIndex(state: RaftState): void {
  const { leadership } = state;
  if (!leadership || state.commitIndex === state.log.lastIndex) return;
  const reached = reachedByMajority(
    state.configuration.voters.map((voter) =>
      voter === state.id
        ? state.durable.lastIndex
        : (leadership.progress.get(voter)?.matchIndex ?? beforeLog),
    ),
  );
  if (reached <= state.commitIndex) return;
  if (state.log.termAt(reached) !== state.currentTerm) return;
  for (let index = successor(state.commitIndex); index <= reached; index = successor(index)) {
    leadership.uncommittedBytes -= entryBytes(assertPresent(state.log.entryAt(index), 'no entry'));
  }
  commitThrough(state, reached);
}
