/**
 * Checks that keys expire on time, measured by the simulator's time. The nodes know only their own replicated clock
 * ("log time"), which log-times.ts checks.
 */

import { assertPresent } from '../../../../src/core/base/index.ts';
import { decodeLogTime, decodePart, type Keyspace } from '../../../../src/core/kv/index.ts';
import type { Entry, RaftState } from '../../../../src/core/raft/index.ts';
import { violate } from '../violation.ts';
import type { Clocks } from './checkers.ts';
import type { Committed } from './committed.ts';

/** How long a key may outlive its deadline, in addition to the time without a leader. */
const lateMsMax = 1000;

/**
 * How early a key may expire, in addition to clock drift. The allowance is needed because timestamps in the log are
 * rounded to whole milliseconds.
 */
const earlyMsMax = 2;

/** The expiry of one key. All times except `deadlineMs` are in the simulator's time. */
interface Lifetime {
  /** When the key expires, in log time (the cluster's replicated clock). */
  readonly deadlineMs: number;
  /**
   * The time by which the key's TTL had certainly started to count down. This may be after the write was appended,
   * because the cluster's clock may stand still until a new leader can commit.
   */
  readonly runsFromMs: number;
  readonly lifetimeMs: number;
  /** The cluster's total time without a leader at the moment when the key's TTL started to count down. */
  readonly leaderlessMs: number;
}

/** Returns the deadlines of all keys, keyed by database number and key. */
function deadlinesIn(keyspace: Keyspace): ReadonlyMap<string, number> {
  const deadlines = new Map<string, number>();
  for (const store of keyspace.filled()) {
    if (store.nextDeadlineMs === null) continue;
    for (const key of store.keys()) {
      const deadlineMs = store.deadlineMs(key);
      if (deadlineMs !== null) deadlines.set(`${store.number} ${key}`, deadlineMs);
    }
  }
  return deadlines;
}

export class Lifetimes {
  readonly #committed: Committed;
  readonly #clocks: Clocks;
  /** When each leader appended its entries, by term. */
  readonly #appends: { readonly firstIndex: number; readonly atMs: number[] }[] = [];
  readonly #lifetimes = new Map<string, Lifetime>();
  #checked = 0;
  /**
   * The entry whose timestamp was least ahead of the fastest possible node clock. A key set by that entry is the most
   * likely to expire early, so later entries are compared with it.
   */
  #leastLead = { index: 0, leadMs: Number.POSITIVE_INFINITY };
  /**
   * The total time without a working leader. Each gap runs from one leader's last entry until the
   * next leader has applied its first.
   */
  #leaderlessMs = 0;
  #lastAppendMs = 0;
  /** When the first entry of the latest leader was committed. */
  #termBeganAtMs = 0;
  #latestServedTerm = 0;

  constructor(committed: Committed, clocks: Clocks) {
    this.#committed = committed;
    this.#clocks = clocks;
  }

  /** Notes when a leader appends its entries, and checks what was committed since the last call. */
  afterInput({ leadership, currentTerm, log, lastApplied }: Readonly<RaftState>): void {
    if (leadership) this.#appends[currentTerm] ??= { firstIndex: leadership.noopIndex, atMs: [] };
    // The node may no longer be leader, because a leader that removes itself can append and step
    // down in one step.
    const appends = this.#appends[log.lastTerm];
    while (appends && appends.firstIndex + appends.atMs.length <= log.lastIndex)
      appends.atMs.push(this.#clocks.nowMs());
    while (this.#checked < this.#committed.lastIndex) {
      this.#checked += 1;
      this.#check(this.#checked);
    }
    if (leadership && lastApplied >= leadership.noopIndex) this.#beginService(currentTerm);
  }

  /**
   * Records that a new leader has started to serve clients, which ends a period without a leader. It can serve them
   * only after it has applied the entries of earlier terms, which tell it the cluster's time.
   */
  #beginService(term: number): void {
    if (term <= this.#latestServedTerm) return;
    this.#latestServedTerm = term;
    this.#leaderlessMs += this.#clocks.nowMs() - this.#termBeganAtMs;
    this.#lastAppendMs = this.#clocks.nowMs();
  }

  #check(index: number): void {
    const committed = this.#committed.at(index);
    const machine = this.#committed.machineAt(index);
    if (!committed || !machine) return;
    const { kind, data } = committed.entry;
    if (kind === 'noop') this.#beginTerm();
    if (kind !== 'command') return;
    const atMs = this.#appendedAtMs(committed.entry);
    // When a command is split across entries, its last entry does not advance the state machine's clock, so the check
    // also uses the timestamp stored in the entry.
    this.#checkNotEarly(index, Math.max(machine.logTimeMs, decodeLogTime(data) ?? 0), atMs);
    if (decodePart(data) !== null) return;
    const isServed = committed.entry.term <= this.#latestServedTerm;
    if (isServed) this.#lastAppendMs = atMs;
    const { keyspace, logTimeMs } = machine;
    const deadlines = deadlinesIn(keyspace);
    this.#checkLifetimes(deadlines, logTimeMs, atMs, isServed);
    for (const [key, deadlineMs] of deadlines) {
      if (this.#lifetimes.has(key)) continue;
      const lifetimeMs = deadlineMs - logTimeMs;
      const leaderlessMs = this.#leaderlessMs;
      const runsFromMs = Math.max(atMs, this.#termBeganAtMs);
      const times = { runsFromMs, lifetimeMs, leaderlessMs };
      this.#lifetimes.set(key, { deadlineMs, ...times });
    }
  }

  #checkLifetimes(
    deadlines: ReadonlyMap<string, number>,
    logTimeMs: number,
    atMs: number,
    isServed: boolean,
  ): void {
    for (const [key, lifetime] of this.#lifetimes) {
      const isDue = lifetime.deadlineMs <= logTimeMs;
      if (!isDue && isServed) this.#checkNotLate(key, lifetime, atMs);
      if (isDue || deadlines.get(key) !== lifetime.deadlineMs) this.#lifetimes.delete(key);
    }
  }

  #beginTerm(): void {
    const nowMs = this.#clocks.nowMs();
    this.#leaderlessMs += nowMs - this.#lastAppendMs;
    this.#lastAppendMs = nowMs;
    this.#termBeganAtMs = nowMs;
  }

  #appendedAtMs({ term, index }: Entry): number {
    const appends = this.#appends[term];
    return assertPresent(appends?.atMs[index - appends.firstIndex], 'an append was not seen');
  }

  /**
   * Checks that log time (the cluster's replicated clock) has not run faster than the simulator's time since any
   * earlier entry, because a key or session created by that entry would expire early. The simulator's time counts from
   * when the leader appended that entry, which is after the client sent its command.
   */
  #checkNotEarly(index: number, logTimeMs: number, atMs: number): void {
    const leadMs = logTimeMs - atMs * (1 + this.#clocks.driftMax);
    if (leadMs < this.#leastLead.leadMs) this.#leastLead = { index, leadMs };
    const earlyMs = leadMs - this.#leastLead.leadMs;
    if (earlyMs <= earlyMsMax) return;
    violate(
      'lifetimes',
      `a key of ${this.#leastLead.index} could end ${earlyMs} ms early at ${index}`,
    );
  }

  #checkNotLate(key: string, lifetime: Lifetime, atMs: number): void {
    const passedMs = atMs - lifetime.runsFromMs;
    const leaderlessMs = this.#leaderlessMs - lifetime.leaderlessMs;
    const { driftMax, timerLateMsMax } = this.#clocks;
    const mostMs = lifetime.lifetimeMs + leaderlessMs + lateMsMax + timerLateMsMax;
    if (passedMs * (1 - driftMax) <= mostMs) return;
    violate('lifetimes', `${key} is there after ${passedMs} ms, but may be for ${mostMs} ms`);
  }
}
