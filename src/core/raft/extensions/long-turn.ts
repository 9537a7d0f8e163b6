/**
 * Long turns. A command that looks at a million elements takes a node about a second, in which it neither sends nor
 * answers. It tells the others before, and they wait for it as they wait for the next heartbeat. The dissertation has
 * no such rule, since its state machine never holds up a server.
 *
 * All of this can only delay an election. No term, vote or log changes, and leases rely on answered rounds alone (6.4.1).
 */

import type { LongTurn } from '../messages.js';
import { send } from '../outbox.js';
import type { Progress } from '../progress.js';
import { resetElectionTimer } from '../roles.js';
import type { RaftState } from '../state.js';
import type { NodeId } from '../types.js';

/**
 * Tells the others that this node will be silent, at the end of a turn: an AppendEntries that arrives later would end
 * their wait. A leader tells all peers, and takes their silence for its own deafness, since it hears nothing
 * meanwhile. A follower tells its leader.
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
 * Excuses the silence of a peer during this leader's own turns. Until the peer answers another round, all of them
 * together count for as long as a single one may. Otherwise a leader without a majority would lead for as long as
 * clients send it long reads.
 */
function excuse({ nowMs, options }: RaftState, progress: Progress, forMs: number): void {
  if (progress.ackedRound > progress.excusedRound) {
    progress.excusedRound = progress.ackedRound;
    progress.excusableUntilMs = nowMs + options.longTurnMsMax;
  }
  excuseUntil(progress, Math.min(nowMs + forMs, progress.excusableUntilMs));
}

/** A short turn does not shorten a long one, since each node may have one of its own. */
function excuseUntil(progress: Progress, untilMs: number): void {
  progress.excusedUntilMs = Math.max(progress.excusedUntilMs, untilMs);
}

/** Waits for the sender, which is this node's leader, or a peer of this leader. */
export function handleLongTurn(state: RaftState, { from, term, forMs }: LongTurn): void {
  if (term !== state.currentTerm) return;
  const untilMs = state.nowMs + forMs;
  const progress = state.leadership?.progress.get(from);
  if (progress) excuseUntil(progress, untilMs);
  if (state.leadership || state.leaderId !== from) return;
  state.leaderHeardAtMs = untilMs;
  resetElectionTimer(state, forMs);
}

/** Ends the wait for a leader whose connection broke: its process is dead, and not busy. */
export function endLongTurn(state: RaftState): void {
  if (state.leaderHeardAtMs <= state.nowMs) return;
  state.leaderHeardAtMs = state.nowMs;
  resetElectionTimer(state);
}
