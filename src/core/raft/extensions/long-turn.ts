/**
 * Prevents elections during a "long turn", in which a slow command blocks a node's event loop (about a second per
 * million elements). The node announces the pause beforehand, and its peers extend their timeouts. This is not in the
 * dissertation, where the state machine never blocks a server.
 *
 * It can only delay an election: no term, vote or log changes, and leases rely only on heartbeat rounds (6.4.1).
 */

import type { LongTurn } from '../messages.ts';
import { send } from '../outbox.ts';
import type { Progress } from '../progress.ts';
import { resetElectionTimer } from '../roles.ts';
import type { RaftState } from '../state.ts';
import type { NodeId } from '../types.ts';

/**
 * Sends a pending announcement that this node is about to block: a follower notifies its leader, and a leader all
 * peers. A leader also extends its own CheckQuorum deadline, because it cannot receive replies meanwhile. Call this
 * after queuing all other messages: a later AppendEntries would cancel the followers' extended timeouts.
 */
export function maybeSendLongTurn(state: RaftState): void {
  if (state.announcedMs === 0) return;
  const forMs = Math.min(Math.ceil(state.announcedMs), state.options.longTurnMsMax);
  state.announcedMs = 0;
  state.announcementCount += 1;
  const { leadership, leaderId } = state;
  if (leadership === null) {
    if (leaderId !== null) sendLongTurn(state, leaderId, forMs);
    return;
  }
  for (const [peer, progress] of leadership.progress) {
    excuse(state, progress, forMs);
    sendLongTurn(state, peer, forMs);
  }
}

function sendLongTurn(state: RaftState, to: NodeId, forMs: number): void {
  send(state, { type: 'LongTurn', from: state.id, to, term: state.currentTerm, forMs });
}

/**
 * Makes CheckQuorum count a peer as alive while this leader is blocked, for at most `longTurnMsMax` in total until the
 * peer answers a new heartbeat. Without that cap, slow reads could keep a leader without a majority in office.
 */
function excuse({ nowMs, options }: RaftState, progress: Progress, forMs: number): void {
  if (progress.ackedRound > progress.excusedRound) {
    progress.excusedRound = progress.ackedRound;
    progress.excusableUntilMs = nowMs + options.longTurnMsMax;
  }
  excuseUntil(progress, Math.min(nowMs + forMs, progress.excusableUntilMs));
}

/** Makes CheckQuorum count a peer as alive until at least `untilMs`, even if the peer is silent. */
function excuseUntil(progress: Progress, untilMs: number): void {
  progress.excusedUntilMs = Math.max(progress.excusedUntilMs, untilMs);
}

/** Extends this node's timeout for a peer that has announced that a slow command is about to block it. */
export function handleLongTurn(state: RaftState, { from, term, forMs }: LongTurn): void {
  if (term !== state.currentTerm) return;
  const untilMs = state.nowMs + forMs;
  const progress = state.leadership?.progress.get(from);
  if (progress) excuseUntil(progress, untilMs);
  if (state.leadership || state.leaderId !== from) return;
  state.leaderHeardAtMs = untilMs;
  resetElectionTimer(state, forMs);
}

/** Cancels the extra election timeout granted to a busy leader. Called when the leader's connection breaks. */
export function endLongTurn(state: RaftState): void {
  if (state.leaderHeardAtMs <= state.nowMs) return;
  state.leaderHeardAtMs = state.nowMs;
  resetElectionTimer(state);
}
