/**
 * Reproduces two bugs of release 0.1.0, so that simulations saved by it (recipe version 1) replay identically: a
 * follower's log clock could stay ahead of the leader's, and a follower that lost acknowledged entries was not
 * repaired. This subclass adds both without touching the core, and is used for nothing else.
 */

import { type Message, successor } from '../../core/raft/index.ts';
import type { Input } from '../../core/replica/index.ts';
import { Version4Replica } from './version-4-replica.ts';

/** How far a follower's key-expiry clock could stay ahead of the leader's in release 0.1.0. */
const leadMsMax = 500;

export class Version1Replica extends Version4Replica {
  /** The key-expiry clock showed `logTimeMs` at local time `atMs`. Later readings are extrapolated from this. */
  #reading = { logTimeMs: this.machine.logTimeMs, atMs: this.raftState.nowMs };
  /** When the last AppendEntries arrived, and what the leader's and this node's key-expiry clocks showed then. */
  #heard = { atMs: Number.NEGATIVE_INFINITY, leaderMs: 0, ownMs: 0 };

  override get logTimeMs(): number {
    this.#raiseToApplied();
    return this.#readMs;
  }

  override handle(input: Input): void {
    this.#raiseToApplied();
    if (input.type !== 'message') {
      super.handle(input);
      return;
    }
    super.handle({ type: 'message', message: this.#withoutLoss(input.message) });
    this.#followLeaderClock(input.message);
  }

  get #readMs(): number {
    return this.#reading.logTimeMs + Math.floor(this.raftState.nowMs - this.#reading.atMs);
  }

  #raiseToApplied(): void {
    const { logTimeMs } = this.machine;
    if (logTimeMs > this.#readMs) this.#reading = { logTimeMs, atMs: this.raftState.nowMs };
  }

  #followLeaderClock(message: Message): void {
    const { leaderId, currentTerm, nowMs: atMs } = this.raftState;
    if (message.type !== 'AppendEntries' || message.from !== leaderId) return;
    if (message.term !== currentTerm) return;
    if (atMs !== this.#heard.atMs) this.#heard = { atMs, leaderMs: 0, ownMs: this.#readMs };
    const heard = this.#heard;
    heard.leaderMs = Math.max(heard.leaderMs, message.logTimeMs, this.machine.logTimeMs);
    const leadMs = heard.ownMs - heard.leaderMs;
    const isKept = leadMs >= 0 && leadMs <= leadMsMax;
    this.#reading = { logTimeMs: isKept ? heard.ownMs : heard.leaderMs, atMs };
  }

  /**
   * Rewrites an AppendEntries rejection so that, as in release 0.1.0, the leader does not notice that the follower has
   * lost acknowledged entries. The conflict is moved above `matchIndex`, or the rejection is made to look stale.
   */
  #withoutLoss(message: Message): Message {
    const progress = this.raftState.leadership?.progress.get(message.from);
    if (message.type !== 'AppendEntriesReply' || !message.rejection || !progress) return message;
    const { matchIndex, nextIndex } = progress;
    const { prevLogIndex, conflictTerm, conflictIndex } = message.rejection;
    if ((conflictTerm === null ? conflictIndex : prevLogIndex) > matchIndex) return message;
    const rejection = {
      prevLogIndex: prevLogIndex > matchIndex ? prevLogIndex : nextIndex,
      conflictTerm: null,
      conflictIndex: successor(matchIndex),
    };
    return { ...message, rejection };
  }
}
