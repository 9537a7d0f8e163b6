/** The state of a node as it is reported to the supervisor and to `/status`. */

import type { ElectionTimer, NodeReport, NodeRow, TermRun } from '../control/index.ts';
import {
  type HealthProblem,
  hasLease,
  hasSlowDisk,
  leaseShare,
  ownHealthProblem,
  peerHealthProblem,
  type RaftState,
  tallyOf,
} from '../raft/index.ts';
import { logTermsOf } from './log-terms.ts';

/**
 * Builds a node's status report; `role` is `learner` for a non-voter. `nowMs` is the node's current time, which may be
 * later than `raft.nowMs` because that is updated only once per batch of inputs. `isStopped` is true while
 * the cluster's time is stopped.
 */
export function toNodeReport(
  raft: Readonly<RaftState>,
  counts: Pick<NodeReport, 'keys' | 'usedBytes' | 'clients' | 'sessions' | 'syncMsP99'>,
  nowMs = raft.nowMs,
  isStopped = false,
): NodeReport {
  const row = toNodeRow(raft, logTermsOf(raft.log));
  const voter = row.role !== 'learner';
  return {
    ...row,
    voter,
    voters: raft.configuration.voters,
    learners: raft.configuration.learners,
    peers: [...(raft.leadership?.progress ?? [])].map(([id, { nextIndex, matchIndex, mode }]) => ({
      id,
      nextIndex,
      matchIndex,
      mode,
      ...problemField(peerHealthProblem(raft, id)),
    })),
    electionTimer: voter ? electionTimerOf(raft, nowMs) : null,
    ...counts,
    ...(hasSlowDisk(raft) && { slowDisk: true }),
    ...problemField(ownHealthProblem(raft)),
    ...(isStopped && raft.options.checkQuorum && { clock: { nowMs, span: leaseSpanOf(raft) } }),
  };
}

function problemField(problem: HealthProblem | null) {
  return problem && { unhealthy: problem };
}

function leaseSpanOf(raft: Readonly<RaftState>) {
  const { leadership, leaderId, leaderHeardAtMs, options } = raft;
  const startMs = leadership?.rounds.confirmedStartMs ?? leaderHeardAtMs;
  const isValid = leadership ? hasLease(raft, startMs) : leaderId && Number.isFinite(startMs);
  const lengthMs = options.electionTimeoutMsMin * (leadership ? leaseShare : 1);
  return isValid ? { startMs, endMs: startMs + lengthMs } : null;
}

/** Summarizes the Raft state for display: role, term, vote, log indexes and the terms of the log entries. */
export function toNodeRow(raft: Readonly<RaftState>, logTerms: readonly TermRun[]): NodeRow {
  const isVoter = raft.configuration.voters.includes(raft.id);
  return {
    // A leader that removes itself keeps leading until the removal is committed (dissertation 4.2.2).
    role: isVoter || raft.leadership ? raft.role : 'learner',
    term: raft.currentTerm,
    votedFor: raft.votedFor,
    leader: raft.leaderId,
    lastLogIndex: raft.log.lastIndex,
    lastLogTerm: raft.log.lastTerm,
    commitIndex: raft.commitIndex,
    lastApplied: raft.lastApplied,
    snapshotIndex: raft.snapshot.index,
    termStartIndex: raft.leadership?.noopIndex ?? null,
    votes: votesOf(raft),
    firstLogIndex: raft.log.firstIndex,
    logTerms,
  };
}

function votesOf(raft: Readonly<RaftState>): NodeRow['votes'] {
  if (raft.role !== 'candidate' && raft.role !== 'preCandidate') return null;
  const { granted, needed } = tallyOf(raft);
  return { granted: granted.length, needed };
}

function electionTimerOf(raft: Readonly<RaftState>, nowMs: number): ElectionTimer | null {
  if (raft.leadership) return null;
  const leftMs = Math.max(0, Math.round(raft.electionDeadlineMs - nowMs));
  return { leftMs, timeoutMs: Math.round(raft.electionTimeoutMs) };
}
