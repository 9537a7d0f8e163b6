/**
 * Suppresses repeated vote refusal events. A node that cannot hear the leader sends PreVotes about twice a second, and
 * gets the same refusal each time.
 */

import type { NodeEvent } from '../control/index.ts';

/** A repeated vote refusal is reported again only if this much real time has passed since it last occurred. */
const pauseMsMax = 5000;

interface Refusal {
  /** The candidate's term and why it was denied the vote. Refusals with equal values count as repeats. */
  readonly facts: string;
  readonly atMs: number;
}

export class RefusalFilter {
  /** The latest refused vote and refused PreVote for each candidate. */
  readonly #latest = new Map<string, Refusal>();

  /** Drops the events that repeat a recent vote refusal. `nowMs` is real time in milliseconds. */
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
