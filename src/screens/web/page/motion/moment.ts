/**
 * The moment that the page shows. Everything on the page that describes the cluster reads it, so that no part is ahead
 * of the nodes in the picture.
 */

import {
  type ClusterView,
  isSupported,
  type NodeView,
  servingLeaderOf,
} from '../../../../core/control/index.ts';
import type { WriteTally } from '../../../picture/index.ts';
import { eventsToTell, withEventsTold } from './told-events.ts';

export interface Moment {
  readonly view: ClusterView;
  /** The time, on the clock of the events. */
  readonly dateMs: number;
  /** What the background writer had counted by then. */
  readonly writes: WriteTally;
}

/** Enough for a lag of many seconds, at one moment for each frame. */
const momentsKeptMax = 1000;

/** Remembers the moments that the picture has yet to reach, and finds the one that it is drawing. */
export class MomentTrail {
  #ahead: Moment[] = [];
  #passed: Moment;
  #present: Moment;
  #told: ClusterView['events'];

  constructor(present: Moment) {
    this.#passed = present;
    this.#present = present;
    this.#told = present.view.events;
  }

  add(present: Moment): void {
    this.#present = present;
    this.#ahead.push(present);
    if (this.#ahead.length > momentsKeptMax) this.#ahead.shift();
  }

  /** Skips to the moment that was added last, and returns it. */
  skip(): Moment {
    this.#ahead = [];
    this.#passed = this.#present;
    this.#told = this.#present.view.events;
    return this.#present;
  }

  /** Moves on to the moment at which the nodes were as in `drawn`, and returns it. */
  reach(drawn: ClusterView): Moment {
    const view = this.#withEvents(drawn);
    const answered = Math.max(...view.nodes.map(answeredIndexOf));
    const next = this.#ahead.findIndex(
      (one) =>
        lastOrderOf(one.view.events) > lastOrderOf(view.events) ||
        one.view.nodes.some(({ report }) => (report?.commitIndex ?? 0) > answered),
    );
    this.#passed = this.#ahead.splice(0, next < 0 ? Infinity : next).at(-1) ?? this.#passed;
    const { dateMs, writes } = this.#passed;
    // The writer notices a new leader only at its next write.
    const hasRecovered = servingLeaderOf(view) !== null && !this.#present.writes.isFailing;
    return {
      view,
      dateMs: Math.max(dateMs, Date.parse(view.events.at(-1)?.at ?? '') || 0),
      writes: hasRecovered ? { ...writes, isFailing: false } : writes,
    };
  }

  #withEvents(drawn: ClusterView): ClusterView {
    const actual = this.#present.view;
    // While time is stopped, a transition begins at a view that the cluster really had.
    if (actual.speed === 0 || !isSupported(actual, 'guarantees')) {
      this.#told = drawn.events;
      return drawn;
    }
    this.#told = eventsToTell(drawn, actual, this.#told);
    return withEventsTold(drawn, actual, this.#told);
  }
}

function lastOrderOf(events: ClusterView['events']): number {
  return events.at(-1)?.order ?? 0;
}

/** A committed write counts as acknowledged only once its reply has reached the client. */
function answeredIndexOf({ report, requests }: NodeView): number {
  if (!report) return 0;
  const isWaiting = requests?.notes.some(({ state, isWrite }) => isWrite && state === 'waiting');
  return Math.min(report.commitIndex, report.lastLogIndex - (isWaiting ? 1 : 0));
}
