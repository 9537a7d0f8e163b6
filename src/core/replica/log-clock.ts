/**
 * A node's estimate of log time, the cluster-wide clock that entries carry and keys expire by. The state machine's time
 * advances only with entries. This clock runs in between, to timestamp new entries and to answer TTL.
 *
 * Invariant, kept on every node because any may become leader: the clock never exceeds the timestamp of an entry in its
 * log by more than that entry's age. So no key expires early. The clock can fall behind by the delay of the leader's
 * last message. clock-mark.ts counts the time during which a node is down.
 *
 * A follower adopts its leader's time, even if that sets the follower's estimate back. A follower cannot tell whether
 * its clock is really ahead or the leader's message was only delayed. If the follower kept an estimate that was ahead,
 * it could later become the leader and expire a key early, such as a client's lock.
 *
 * A node that has restarted may have counted too much downtime, because its system clock was set forward meanwhile. So
 * a voter sends its own log time with its vote, and such a candidate adopts that if it is earlier.
 *
 * While any key has a TTL, an idle leader appends a timestamp entry twice a second. That keeps the nodes' clock marks
 * current, and tells a backup, or a node that has lost its mark, what the time was.
 */

import { decodeLogTime } from '../kv/index.ts';
import { beforeLog, type LogIndex, type Message, noTerm, type RaftState } from '../raft/index.ts';

/** The cluster's clock showed `logTimeMs` when the node's own clock showed `atMs`. */
interface Reading {
  readonly logTimeMs: number;
  readonly atMs: number;
}

/** A node's estimate of the cluster-wide clock for key expiry. It is never behind an applied entry's timestamp. */
export class LogClock {
  readonly #raft: Readonly<RaftState>;
  #reading: Reading;
  /** The latest reading of the cluster's clock received from a leader, and that leader's term. */
  #received: Reading;
  #receivedTerm = noTerm;
  /** What the time rests on: only the log's timestamps, also a measured downtime, or a leader, which may be this node. */
  #source: 'log' | 'downtime' | 'leader' = 'log';
  /** Caches the highest timestamp in the log up to `index`, so that a new leader scans only the later entries. */
  #searched = { index: beforeLog, term: noTerm, latestMs: 0 };

  constructor(raft: Readonly<RaftState>, appliedMs: number) {
    this.#raft = raft;
    this.#reading = { logTimeMs: appliedMs, atMs: raft.nowMs };
    this.#received = this.#reading;
    this.raiseToLog();
  }

  /** The current time on the cluster's clock, in whole ms. */
  get nowMs(): number {
    return this.#extrapolate(this.#reading);
  }

  /** Moves the clock forward to `logTimeMs`, which must be a log entry's timestamp. Never moves it back. */
  raise(logTimeMs: number): void {
    if (logTimeMs > this.nowMs) this.#reading = { logTimeMs, atMs: this.#raft.nowMs };
  }

  /** Moves the clock forward to the time that a clock mark and the node's downtime give. */
  resume(logTimeMs: number): void {
    this.raise(logTimeMs);
    this.#source = 'downtime';
  }

  /** Must be called when this node becomes the leader. */
  lead(): void {
    this.raiseToLog();
    this.#source = 'leader';
  }

  /** Returns the messages with this node's time in its votes, unless it lacks the time for which it was down. */
  withTimeInVotes(messages: readonly Message[]): readonly Message[] {
    if (this.#source === 'log') return messages;
    return messages.map((message) =>
      message.type === 'RequestVoteReply' ? { ...message, logTimeMs: this.nowMs } : message,
    );
  }

  /** Counts `ms` that have passed on all nodes, but on none of their own clocks. */
  skip(ms: number): void {
    this.#reading = { ...this.#reading, atMs: this.#reading.atMs - ms };
    this.#received = { ...this.#received, atMs: this.#received.atMs - ms };
  }

  /**
   * Advances the clock to the highest timestamp among unapplied entries. A new leader must call this before proposing.
   * Otherwise its entry would be applied at a later time than it carries, which would skew the conversion of Unix
   * times, as in EXPIREAT. All entries are scanned, because timestamps can decrease in logs written by version 0.1.0.
   */
  raiseToLog(): void {
    const { log, lastApplied } = this.#raft;
    const searched = this.#searched;
    const isKept = searched.index > lastApplied && log.matches(searched.index, searched.term);
    let latestMs = isKept ? searched.latestMs : 0;
    const searchedIndex = isKept ? searched.index : lastApplied;
    for (let index = searchedIndex + 1; index <= log.lastIndex; index += 1) {
      const entry = log.entryAt(index as LogIndex);
      if (entry?.kind === 'command') latestMs = Math.max(latestMs, decodeLogTime(entry.data) ?? 0);
    }
    this.#searched = { index: log.lastIndex, term: log.lastTerm, latestMs };
    this.raise(latestMs);
  }

  /** Takes the time from the leader's AppendEntries, or from a vote. Call after Raft has handled the message. */
  handleMessage(message: Message, appliedMs: number): void {
    const { leaderId, currentTerm } = this.#raft;
    if (message.term !== currentTerm) return;
    if (message.type === 'AppendEntries' && message.from === leaderId)
      this.follow(message.logTimeMs, appliedMs);
    if (message.type === 'RequestVoteReply' && message.logTimeMs !== undefined)
      this.#checkDowntime(message.logTimeMs, appliedMs);
  }

  #checkDowntime(votersMs: number, appliedMs: number): void {
    if (this.#source !== 'downtime' || this.nowMs <= votersMs) return;
    this.#reading = { logTimeMs: Math.max(votersMs, appliedMs), atMs: this.#raft.nowMs };
    this.raiseToLog();
  }

  /**
   * Sets the clock, forward or back, to a time from the leader's message or snapshot. Reordered messages are ignored.
   */
  follow(logTimeMs: number, appliedMs: number): void {
    const { currentTerm, nowMs, log, following } = this.#raft;
    if (currentTerm !== this.#receivedTerm || logTimeMs > this.#received.logTimeMs) {
      this.#receivedTerm = currentTerm;
      this.#received = { logTimeMs, atMs: nowMs };
    }
    // Jump forward to the leader's time only if the leader has all of this node's entries. The timestamps of other
    // entries may lag behind its clock, so if they committed after all, their keys could expire early.
    const hasOnlyLeadersEntries =
      log.lastTerm === currentTerm || log.lastIndex <= (following?.matchIndex ?? 0);
    if (hasOnlyLeadersEntries || this.#extrapolate(this.#received) < this.nowMs) {
      this.#reading = this.#received;
      this.#source = 'leader';
    }
    this.raise(appliedMs);
  }

  #extrapolate({ logTimeMs, atMs }: Reading): number {
    // Subtract first: adding the fractional times to `logTimeMs` could round down to less than `logTimeMs`.
    return logTimeMs + Math.floor(this.#raft.nowMs - atMs);
  }
}
