/**
 * Leaves out the refusals that repeat. A node that does not hear the leader asks for PreVotes twice a
 * second, for as long as that lasts, and gets the same answer each time.
 */

import type { NodeEvent } from '../control/index.js';

/** A refusal that repeats after a longer pause, in real time, is news again. */
const pauseMsMax = 5000;

interface Refusal {
  /** The term that was asked for, and the rule that decided. */
  readonly facts: string;
  readonly atMs: number;
}

export class RefusalFilter {
  /** The latest refusal of each kind to each member. */
  readonly #latest = new Map<string, Refusal>();

  /** Returns the events without such refusals. `nowMs` is a time in real milliseconds. */
  filter(events: readonly NodeEvent[], nowMs: number): readonly NodeEvent[] {
    return events.filter((event) => this.#isNews(event, nowMs));
  }

  #isNews(event: NodeEvent, atMs: number): boolean {
    if (event.type !== 'voteRefused' && event.type !== 'preVoteRefused') return true;
    const key = `${event.type} ${event.candidate}`;
    const facts = `${event.term} ${event.reason.type}`;
    const latest = this.#latest.get(key);
    this.#latest.set(key, { facts, atMs });
    return latest?.facts !== facts || atMs - latest.atMs > pauseMsMax;
  }
}
