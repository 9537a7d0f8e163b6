/**
 * Repeats the motion of a lesson step while the class reads its text. It replays the views that it saw while the step
 * played, and leaves the cluster alone, so that the lesson goes on in the same way however long the pause is.
 */

import type { ClusterView } from '../../../core/control/index.ts';
import { type Direction, momentOf, stepStartOf } from './direction.ts';
import { messagesInFlight } from './message-kinds.ts';

export interface LoopFrame {
  readonly view: ClusterView;
  readonly direction: Direction;
  /** Changes whenever the picture jumps back to the start of the step. */
  readonly jumps: number;
  /** True while the picture shows something for the second time that has happened only once. */
  readonly isReplay: boolean;
  /** When to ask again, even if the cluster has not changed. */
  readonly endMs: number;
}

const viewsMax = 300;
/** How long the start of a step stays before a replay, and its result with the labels afterwards. */
const restMs = { start: 700, result: 3500, cycle: 900 } as const;
/** The time between two views is kept within these bounds, so that a step that was hurried is replayed slowly. */
const gapMs = { min: 100, max: 1500 } as const;

interface Seen {
  readonly view: ClusterView;
  /** The time in the loop at which the view gives way to the next. */
  readonly untilMs: number;
}

export class StepLoop {
  #key = '';
  #seen: Seen[] = [];
  #lastSeenMs = 0;
  #playedMs: number | null = null;
  #hasPlayed = false;
  #jumps = 0;
  #isReplaying = false;
  #latest: ClusterView | null = null;

  /** Returns what to draw at `nowMs`, given the cluster's latest view and the step's direction. */
  at(view: ClusterView, direction: Direction, nowMs: number): LoopFrame {
    const key = direction.loops ? JSON.stringify(direction.start) : '';
    if (key !== this.#key) this.#begin(key, direction, nowMs);
    this.#latest = view;
    if (direction.loops && direction.moment === null) this.#follow(view, nowMs);
    const isOver = this.#hasPlayed && direction.moment === momentOf(view) && view.speed === 0;
    if (isOver) this.#playedMs ??= nowMs;
    const [first] = this.#seen;
    const isCycle = first !== undefined && endsAsItBegan(first.view, view);
    const { seen, endMs } = isOver
      ? this.#placeAt(nowMs, isCycle)
      : { seen: undefined, endMs: Infinity };
    // The picture also jumps when the class goes on in the middle of a replay.
    const isJump = seen ? !this.#isReplaying : this.#isReplaying && !isOver;
    if (isJump && !isCycle) this.#jumps += 1;
    this.#isReplaying = seen !== undefined;
    return {
      view: seen?.view ?? view,
      direction: seen ? { ...direction, moment: null, pointers: [] } : direction,
      jumps: this.#jumps,
      isReplay: seen !== undefined && !isCycle,
      endMs,
    };
  }

  /** A step may act before it is first drawn, so its replay begins with the view that it found. */
  #begin(key: string, { loops, start }: Direction, nowMs: number): void {
    [this.#key, this.#seen, this.#playedMs, this.#hasPlayed] = [key, [], null, false];
    const before = this.#latest;
    if (loops && before && JSON.stringify(stepStartOf(before)) === JSON.stringify(start))
      this.#add(before, nowMs);
  }

  #follow(view: ClusterView, nowMs: number): void {
    // The step is being repeated on a new cluster, which began in the same state.
    if (this.#playedMs !== null) [this.#seen, this.#playedMs] = [this.#seen.slice(0, 1), null];
    this.#hasPlayed = true;
    this.#add(view, nowMs);
  }

  #add(view: ClusterView, nowMs: number): void {
    const last = this.#seen.at(-1);
    if ((last && looksSame(last.view, view)) || this.#seen.length >= viewsMax) return;
    if (last) {
      const startMs = this.#seen.at(-2)?.untilMs ?? restMs.start;
      const shownMs = Math.min(gapMs.max, Math.max(gapMs.min, nowMs - this.#lastSeenMs));
      this.#seen[this.#seen.length - 1] = { view: last.view, untilMs: startMs + shownMs };
    }
    this.#seen.push({ view, untilMs: (this.#seen.at(-1)?.untilMs ?? restMs.start) + gapMs.min });
    this.#lastSeenMs = nowMs;
  }

  /** Each round shows the result first, and then the views that led to it. */
  #placeAt(nowMs: number, isCycle: boolean) {
    const resultMs = isCycle ? restMs.cycle : restMs.result;
    const roundMs = resultMs + (this.#seen.at(-1)?.untilMs ?? 0);
    const atMs = ((nowMs - (this.#playedMs ?? nowMs)) % roundMs) - resultMs;
    const seen = atMs < 0 ? undefined : this.#seen.find(({ untilMs }) => atMs < untilMs);
    return { seen, endMs: nowMs + (seen?.untilMs ?? 0) - atMs };
  }
}

function looksSame(a: ClusterView, b: ClusterView): boolean {
  return (
    a === b ||
    JSON.stringify([a.nodes, a.held, a.links]) === JSON.stringify([b.nodes, b.held, b.links])
  );
}

/** True for a step such as a round of heartbeats, which can follow itself without a jump. */
function endsAsItBegan(first: ClusterView, last: ClusterView): boolean {
  const [before, after] = [first, last].map(({ nodes }) =>
    JSON.stringify(
      nodes.map(({ state, requests, report }) => [
        [state, requests, report?.role, report?.term, report?.votedFor],
        [report?.lastLogIndex, report?.commitIndex],
      ]),
    ),
  );
  return before === after && messagesInFlight(last).length > 0;
}
