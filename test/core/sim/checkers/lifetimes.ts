/**
 * Judges the lifetimes of keys by the time of the world. The nodes know log time alone, which
 * log-times.ts checks.
 */

import { assertPresent } from '../../../../src/core/base/index.js';
import { decodeLogTime, decodePart, type Keyspace } from '../../../../src/core/kv/index.js';
import type { Entry, RaftState } from '../../../../src/core/raft/index.js';
import { violate } from '../violation.js';
import type { Clocks } from './checkers.js';
import type { Committed } from './committed.js';

/** How long a key may outlive its deadline, in addition to the time without a leader. */
const lateMsMax = 1000;

/** How long before its deadline a key may be gone, in addition to the drift of clocks: log time is in whole ms. */
const earlyMsMax = 2;

/** A deadline, with all times but the first by the clock of the world. */
interface Lifetime {
  /** In log time. */
  readonly deadlineMs: number;
  /** When it began to run for sure: a leader that cannot commit yet may stop log time. */
  readonly runsFromMs: number;
  readonly lifetimeMs: number;
  /** The time without a leader until then. */
  readonly leaderlessMs: number;
}

/** Returns the deadlines of all keys, by the number of the database and the key. */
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
  /** The entry whose log time was the least ahead of the fastest clock that a node may have. */
  #leastLead = { index: 0, leadMs: Number.POSITIVE_INFINITY };
  /** The sum of the times between the last entry of a leader and the first that the next one applied. */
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
    // The node need not lead any more: one that removes itself may append and step down in one step.
    const appends = this.#appends[log.lastTerm];
    while (appends && appends.firstIndex + appends.atMs.length <= log.lastIndex)
      appends.atMs.push(this.#clocks.nowMs());
    while (this.#checked < this.#committed.lastIndex) {
      this.#checked += 1;
      this.#check(this.#checked);
    }
    if (leadership && lastApplied >= leadership.noopIndex) this.#beginService(currentTerm);
  }

  /** A leader serves nobody, and does not know the log time, before it has applied the old entries. */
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
    // The last part of a large command runs at the time of the part before it, so its own time is used.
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
   * Checks that no lifetime which an earlier entry could have begun, of a key or of a session, ends early at this one.
   * It counts from when the leader made that entry, which is after the client sent its command.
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
