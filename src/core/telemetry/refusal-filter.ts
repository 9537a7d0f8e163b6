/**
 * Suppresses repeated vote refusal events. A node that cannot hear the leader sends PreVotes about twice a second, and
 * gets the same refusal each time.
 */

import type { NodeEvent } from '../control/index.js';

/** An identical refusal is reported again after a gap longer than this, in real time. */
const pauseMsMax = 5000;

interface Refusal {
  /** The requested term and the reason for the refusal. */
  readonly facts: string;
  readonly atMs: number;
}

export class RefusalFilter {
  /** The latest refusal for each event type and candidate. */
  readonly #latest = new Map<string, Refusal>();

  /** Returns the events without repeated refusals. `nowMs` is real time in milliseconds. */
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
