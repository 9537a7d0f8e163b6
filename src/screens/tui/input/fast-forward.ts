/**
 * Runs held messages and timers until something notable happens. The page's "What next?" stops just before the same
 * events, but it looks ahead in a copy of a simulation. A real cluster can stop only after them.
 */

import { toErrorData } from '../../../core/base/index.ts';
import {
  type ClusterHandle,
  type ClusterView,
  keyOf,
  predictEvent,
  quietMsOf,
} from '../../../core/control/index.ts';
import type { StatusNote } from '../scene.ts';
import { durationText } from '../text/quantities.ts';

/** The most held events for one key press. Busy clients can keep messages coming while no time passes. */
export const forwardStepsMax = 2000;

type Cluster = Pick<ClusterHandle, 'view' | 'dispatch'>;

export class FastForward {
  readonly #cluster: Cluster;
  readonly #onNote: (note: StatusNote | null) => void;
  #isRunning = false;
  #isEnded = false;

  constructor(cluster: Cluster, onNote: (note: StatusNote | null) => void) {
    this.#cluster = cluster;
    this.#onNote = onNote;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Stops time, runs to the next notable event, and reports it. Does nothing while an earlier call is under way. */
  async run(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    const resume = keyOf('stopTime', 'lesson');
    this.#onNote({ text: `looking for the next event; ${resume} resumes time`, isFailure: false });
    try {
      if (this.#cluster.view().speed > 0)
        await this.#cluster.dispatch({ type: 'speed', factor: 0 });
      const text = await this.#stepUntilNotable();
      this.#onNote(text === null ? null : { text, isFailure: false });
    } catch (error) {
      this.#onNote({ text: toErrorData(error).message, isFailure: true });
    } finally {
      this.#isRunning = false;
    }
  }

  stop(): void {
    this.#isEnded = true;
  }

  /** Returns what happened, or null if somebody resumed time or the UI has ended. */
  async #stepUntilNotable(): Promise<string | null> {
    const start = this.#cluster.view();
    const isOver = () => this.#isEnded || this.#cluster.view().speed > 0;
    const quietMs = quietMsOf(start);
    let passedMs = 0;
    for (let steps = 0; steps < forwardStepsMax; steps += 1) {
      const [next] = this.#cluster.view().held;
      if (next?.type === 'timer') passedMs += next.inMs;
      await this.#cluster.dispatch({ type: 'step', count: 1 }).catch((error) => {
        if (!isOver()) throw error;
      });
      if (isOver()) return null;
      const notable = notableSince(start, this.#cluster.view());
      if (notable.length > 0) return notable.join('; ');
      if (passedMs >= quietMs)
        return `nothing notable happened in ${durationText(quietMs)} of the cluster's time`;
    }
    return `nothing notable happened in ${forwardStepsMax} steps`;
  }
}

function notableSince(start: ClusterView, now: ClusterView): string[] {
  const knownOrder = start.events.at(-1)?.order ?? 0;
  const events = now.events.filter((one) => one.order > knownOrder && predictEvent(one) !== null);
  if (events.length > 0) return events.map(({ text }) => text);
  // A node reports no event when it repeats a recent refusal, so only its reply shows that.
  const known = refusalsIn(start);
  return [...refusalsIn(now)].flatMap(([number, text]) => (known.has(number) ? [] : text));
}

/** Describes each held reply that refuses a vote, by the number of its message. */
function refusalsIn({ held }: ClusterView): Map<number, string> {
  return new Map(
    held.flatMap((one) => {
      if (one.type !== 'message' || one.message.fields?.voteGranted !== false) return [];
      const { from, to, type } = one.message;
      const vote = type === 'PreVoteReply' ? 'a PreVote' : 'its vote';
      return [[one.number, `${from} refused ${to} ${vote}`]];
    }),
  );
}
