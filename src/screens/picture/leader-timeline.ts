/**
 * Lays out the recent leaders and the rate of writes in columns. Events alone do not suffice: they report only some
 * commits, and none of the roles of Redis or of remote members. So the views are sampled as well.
 */

import { type ClusterView, isSupported, leaderOf } from '../../core/control/index.ts';
import {
  addChange,
  isAnotherCluster,
  isCaughtUp,
  type Leader,
  type LeaderChange,
  leaderChangesIn,
} from './leader-history.ts';
import { inTime } from './role-history.ts';
import { holdMs, WriteRates } from './write-rates.ts';
import type { WriteTally } from './write-tally.ts';

const spanMsMax = 120_000;
const shorterSpansMs = [10_000, 20_000, 30_000, 60_000];
const changesMax = 500;
/** Clocks of different threads and processes may disagree by this much without having been set. */
const jitterMsMax = 250;

interface LeaderRun {
  readonly columns: number;
  readonly leader: Leader | null;
}

export interface LeaderTimeline {
  readonly spanMs: number;
  /** Oldest first. They end now, and fill all columns once the history is long enough. */
  readonly runs: readonly LeaderRun[];
  /** The writes per second in each column. Null where unknown. */
  readonly rates: readonly (number | null)[];
  readonly perSecond: number;
}

/** Who led when, and the rate of writes. Times are on the clock of the events. */
export interface LeaderHistory {
  readonly changes: readonly LeaderChange[];
  readonly rates: Pick<WriteRates, 'during'>;
  readonly nowMs: number;
}

/** Keep one for each screen, and call one of its methods on every frame, also while the timeline is hidden. */
export class TimelineSampler {
  #events: ClusterView['events'] = [];
  #derived: readonly LeaderChange[] = [];
  #sampled: LeaderChange[] = [];
  #rates = new WriteRates();
  #nowMs = 0;
  /** How far the dates of events are ahead of the cluster's monotonic clock, which stops while the machine sleeps. */
  #aheadMs = 0;

  leaderTimeline(
    view: ClusterView,
    nowMs: number,
    columns: number,
    tally: WriteTally,
  ): LeaderTimeline {
    return layOut(this.history(view, nowMs, tally), columns);
  }

  history(view: ClusterView, nowMs: number, tally: WriteTally): LeaderHistory {
    this.#advance(view, nowMs);
    const leader = leaderOf(view);
    const seen = leader?.report ? { id: leader.id, term: leader.report.term } : null;
    const hasRaft = isSupported(view, 'raft');
    addChange(this.#sampled, { t: this.#nowMs, leader: seen }, hasRaft);
    this.#sampled = this.#sampled.slice(-changesMax);
    const changes = this.#derived.length > 0 ? this.#derived : this.#sampled;
    this.#rates.breaksMs = changes.map(({ t }) => t);
    if (hasRaft) this.#countCommits(view);
    else this.#rates.record(this.#nowMs, tally.acknowledged, []);
    return { changes, rates: this.#rates, nowMs: this.#nowMs };
  }

  #advance(view: ClusterView, clockMs: number): void {
    const aheadMs = Date.parse(view.events.at(-1)?.at ?? '') - clockMs;
    if (aheadMs > this.#aheadMs + jitterMsMax) this.#aheadMs = aheadMs;
    const nowMs = clockMs + this.#aheadMs;
    const isRewound = nowMs < this.#nowMs - jitterMsMax;
    if (isRewound || isAnotherCluster(this.#events, view.events)) {
      this.#sampled = isRewound ? this.#sampled.filter(({ t }) => t <= nowMs) : [];
      this.#rates = new WriteRates();
    }
    if (view.events !== this.#events) this.#derived = leaderChangesIn(view);
    this.#events = view.events;
    this.#nowMs = isRewound ? nowMs : Math.max(nowMs, this.#nowMs);
  }

  #countCommits(view: ClusterView): void {
    const rates = this.#rates;
    const skipped = internalIndexes(view);
    // Events fill in the time that was not watched: before attaching, or when a replay skips ahead.
    for (const { t, event } of this.#nowMs - rates.readAtMs > holdMs ? inTime(view.events) : []) {
      if (event.event === 'entryCommitted' && t > rates.readAtMs)
        rates.record(t, event.index ?? 0, skipped);
    }
    const report = leaderOf(view)?.report;
    if (report && isCaughtUp(report)) rates.record(this.#nowMs, report.commitIndex, skipped);
  }
}

/** Returns the log indexes of no-ops and membership changes. A student's Raft need not begin a term with a no-op. */
function internalIndexes(view: ClusterView): number[] {
  if (!isSupported(view, 'guarantees')) return [];
  const leader = leaderOf(view);
  const terms = (leader ? [leader] : view.nodes).flatMap(({ report }) => report?.logTerms ?? []);
  const changes = view.events.filter(({ event }) => event === 'configurationChanged');
  return [
    ...new Set([...terms.map(({ from }) => from), ...changes.map(({ index }) => index ?? 0)]),
  ];
}

/** Returns the shortest span that shows the recent failovers, and a little of the time before them. */
function spanOf(changes: readonly LeaderChange[], nowMs: number): number {
  const firstLeader = changes.findIndex(({ leader }) => leader !== null);
  const oldest = changes.slice(firstLeader + 1).find(({ t }) => nowMs - t < spanMsMax);
  const ageMs = nowMs - (oldest?.t ?? nowMs);
  return shorterSpansMs.find((ms) => ageMs <= ms * 0.9) ?? spanMsMax;
}

function layOut({ changes, rates: writes, nowMs }: LeaderHistory, columns: number): LeaderTimeline {
  const spanMs = spanOf(changes, nowMs);
  // Columns begin at fixed times, so that the picture scrolls as a whole and no run changes its width.
  const columnMs = spanMs / columns;
  const first = Math.floor(nowMs / columnMs) - columns + 1;
  const runs: LeaderRun[] = [];
  const rates = new Array<number | null>(columns).fill(null);
  let end = columns;
  for (const { t, leader } of changes.toReversed()) {
    if (end === 0) break;
    // A run that is shorter than a column takes one from the run before it.
    const start = Math.max(0, Math.min(end - 1, Math.floor(t / columnMs) - first));
    runs.unshift({ columns: end - start, leader });
    for (let at = start; at < end; at++) {
      const fromMs = (first + at) * columnMs;
      rates[at] = leader ? writes.during(fromMs, fromMs + columnMs, t) : 0;
    }
    end = start;
  }
  const latest = changes.at(-1);
  const perSecond = (latest?.leader && writes.during(nowMs, nowMs, latest.t)) ?? 0;
  return { spanMs, runs, rates: rates.slice(end), perSecond };
}
