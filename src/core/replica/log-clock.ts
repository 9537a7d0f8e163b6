/**
 * A node's estimate of the cluster's log time, which runs between the entries that carry it. Only
 * entries move the time of the state machine; this clock says what a leader writes into its next
 * entry, and what TTL shows meanwhile.
 *
 * Any node may lead next, so each keeps one rule: its clock is never further ahead of an entry in its log
 * than the time that has passed since that entry was made. So no key expires early. Time may be lost: the
 * delay of the leader's last message, and the time during which no node runs.
 */

import { decodeLogTime } from '../kv/index.js';
import { beforeLog, type LogIndex, type Message, noTerm, type RaftState } from '../raft/index.js';

/** Log time was `logTimeMs` when the node's own clock showed `atMs`. */
interface Reading {
  readonly logTimeMs: number;
  readonly atMs: number;
}

/** Everywhere `appliedMs` is the log time of the state machine, which the clock is never behind. */
export class LogClock {
  readonly #raft: Readonly<RaftState>;
  #reading: Reading;
  /** The latest time that a leader has told, with the term of that leader. */
  #told: Reading;
  #toldTerm = noTerm;
  /** The latest time in the log up to an entry. It spares an election the long log that a node has started with. */
  #searched = { index: beforeLog, term: noTerm, latestMs: 0 };

  constructor(raft: Readonly<RaftState>, appliedMs: number) {
    this.#raft = raft;
    this.#reading = { logTimeMs: appliedMs, atMs: raft.nowMs };
    this.#told = this.#reading;
    this.raiseToLog();
  }

  /** The log time by now, in whole ms. */
  get nowMs(): number {
    return this.#runOn(this.#reading);
  }

  /** Raises the clock to the time of an entry in the log. It never lowers the clock. */
  raise(logTimeMs: number): void {
    if (logTimeMs > this.nowMs) this.#reading = { logTimeMs, atMs: this.#raft.nowMs };
  }

  /**
   * Raises the clock to the entries that are not applied yet. A new leader must do so before it makes an entry,
   * which would otherwise run at a later time than it says, and convert dates wrongly by the difference.
   * The last entry does not suffice, because time may fall in a log that version 0.1.0 wrote.
   */
  raiseToLog(): void {
    const { log, lastApplied } = this.#raft;
    const searched = this.#searched;
    const isKept = searched.index > lastApplied && log.matches(searched.index, searched.term);
    let latestMs = isKept ? searched.latestMs : 0;
    for (
      let index = (isKept ? searched.index : lastApplied) + 1;
      index <= log.lastIndex;
      index += 1
    ) {
      const entry = log.entryAt(index as LogIndex);
      if (entry?.kind === 'command') latestMs = Math.max(latestMs, decodeLogTime(entry.data) ?? 0);
    }
    this.#searched = { index: log.lastIndex, term: log.lastTerm, latestMs };
    this.raise(latestMs);
  }

  /** Follows the log time that the leader tells with each AppendEntries. Raft must have handled the message. */
  hear(message: Message, appliedMs: number): void {
    const { leaderId, currentTerm } = this.#raft;
    if (message.type !== 'AppendEntries' || message.from !== leaderId) return;
    if (message.term === currentTerm) this.follow(message.logTimeMs, appliedMs);
  }

  /**
   * Sets the clock, also back, to a time that the leader has told in a message or a snapshot. A message that a later
   * one has overtaken tells nothing new.
   */
  follow(logTimeMs: number, appliedMs: number): void {
    const { currentTerm, nowMs, log, following } = this.#raft;
    if (currentTerm !== this.#toldTerm || logTimeMs > this.#told.logTimeMs) {
      this.#toldTerm = currentTerm;
      this.#told = { logTimeMs, atMs: nowMs };
    }
    // The leader's clock may be far ahead of entries that it lacks, and this node may yet commit those.
    const hasOnlyLeadersEntries =
      log.lastTerm === currentTerm || log.lastIndex <= (following?.matchIndex ?? 0);
    if (hasOnlyLeadersEntries || this.#runOn(this.#told) < this.nowMs) this.#reading = this.#told;
    this.raise(appliedMs);
  }

  #runOn({ logTimeMs, atMs }: Reading): number {
    // In this order, since a sum of fractions could round down to less than `logTimeMs`.
    return logTimeMs + Math.floor(this.#raft.nowMs - atMs);
  }
}
