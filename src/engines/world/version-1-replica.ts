/**
 * The replica of a world whose recipe has version 1. Release 0.1.0 had two faults that change what happens when, so
 * its links reach their moment only with them: a follower's log clock could keep a lead, and a follower that lost
 * acknowledged entries was not repaired. Both are put back from outside. No other world or cluster uses this.
 */

import { type Message, successor } from '../../core/raft/index.js';
import { type Input, Replica } from '../../core/replica/index.js';

/** The lead over its leader that the log clock of a follower kept. */
const leadMsMax = 500;

export class Version1Replica extends Replica {
  /** Log time was `logTimeMs` when the node's clock showed `atMs`. */
  #reading = { logTimeMs: this.machine.logTimeMs, atMs: this.raftState.nowMs };
  /** When the leader was last heard, the latest time that it told then, and what the clock showed before. */
  #heard = { atMs: Number.NEGATIVE_INFINITY, toldMs: 0, shownMs: 0 };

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
    this.#hear(input.message);
  }

  get #readMs(): number {
    return this.#reading.logTimeMs + Math.floor(this.raftState.nowMs - this.#reading.atMs);
  }

  #raiseToApplied(): void {
    const { logTimeMs } = this.machine;
    if (logTimeMs > this.#readMs) this.#reading = { logTimeMs, atMs: this.raftState.nowMs };
  }

  #hear(message: Message): void {
    const { leaderId, currentTerm, nowMs: atMs } = this.raftState;
    if (message.type !== 'AppendEntries' || message.from !== leaderId) return;
    if (message.term !== currentTerm) return;
    if (atMs !== this.#heard.atMs) this.#heard = { atMs, toldMs: 0, shownMs: this.#readMs };
    const heard = this.#heard;
    heard.toldMs = Math.max(heard.toldMs, message.logTimeMs, this.machine.logTimeMs);
    const leadMs = heard.shownMs - heard.toldMs;
    const isKept = leadMs >= 0 && leadMs <= leadMsMax;
    this.#reading = { logTimeMs: isKept ? heard.shownMs : heard.toldMs, atMs };
  }

  /** Changes a rejection so that it denies no acknowledged entry. That of such an entry becomes a late one. */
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
