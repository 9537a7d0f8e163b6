/**
 * Advances time in a lesson that controls it. The clock stays stopped, and messages and timers are released one by one,
 * so a step ends at exactly the event that completes it, however slow the machine or the student is.
 */

import { LetoError, toErrorData } from '../../core/base/index.ts';
import type { ClusterView, HeldEvent } from '../../core/control/index.ts';
import { isRoutine, type Layer } from '../picture/index.ts';
import type { Play } from './lesson.ts';
import type { LessonCluster } from './lesson-environment.ts';

/** A slow-motion lesson's pauses, in units of ~50 ms: for a state change, and for timers and routine messages. */
const pauses = { news: 18, routine: 2 } as const;
/** A lesson step pauses longer for this many initial message batches, which show the effect of the step's command. */
const openingWaves = 3;
/** A slow-motion lesson stops pausing between message batches after this many in a row contain only heartbeats. */
const routineWavesMax = 60;

/** While the next timer is over `nearMs` away, the clock advances by `sliceMs` at a time, to show the countdown. */
const nearMs = 60;
const sliceMs = 30;
/** Where the timers are drawn, the countdown is what the class watches, so it takes longer and goes nearly to its end. */
const watchedSliceMs = 15;
const diskMs = 4;
/** How far the cluster's clock may advance during one lesson step. Longer than any node timeout. */
const playMsMax = 12_000;
/** A lesson step's time limit once the student has deviated from its instructions. Enough for two elections. */
const strayPlayMsMax = 1500;
/**
 * When no message or timer can be run, the cluster's clock stands still. Each such poll still counts this much towards
 * the lesson step's time limit, so that a stuck step ends in about two minutes.
 */
const idleMs = 5;

export async function stopTime(cluster: LessonCluster): Promise<void> {
  if (cluster.view().speed > 0) await cluster.dispatch({ type: 'speed', factor: 0 });
}

/** Lets nodes and disks finish their pending work, without delivering a message or firing a timer. */
export function settle(cluster: LessonCluster): Promise<void> {
  return cluster.passTime(diskMs);
}

interface Watcher {
  /** Called once, when the playback first starts to advance the cluster's clock. */
  readonly onBegin: () => void;
  /** Called between events while a command waits for its reply, which keeps the step from watching the student. */
  readonly onWait: () => Promise<void>;
  /** True if the remaining pauses of slow playback are to be skipped. */
  readonly isHurried: () => boolean;
  /** Whether the step's picture shows a detail. Playback does not pause for what cannot be seen. */
  readonly shows: (layer: Layer) => boolean;
}

export class StepPlayback {
  readonly #cluster: LessonCluster;
  readonly #signal: AbortSignal;
  readonly #watcher: Watcher | undefined;
  readonly #play: Play;
  #playMsMax = playMsMax;
  #hasBegun = false;
  #playedMs = 0;
  /** The ids of the pending messages that playback is delivering together, without a pause. Null between batches. */
  #wave: ReadonlySet<number> | null = null;
  #waves = 0;
  #routineWaves = 0;
  #pausesLeft = 0;
  #picture = '';

  constructor(cluster: LessonCluster, play: Play, signal: AbortSignal, watcher?: Watcher) {
    this.#cluster = cluster;
    this.#play = play;
    this.#signal = signal;
    this.#watcher = watcher;
  }

  /** True once the lesson step has advanced the cluster's clock as far as it may. */
  get isExhausted(): boolean {
    return this.#playedMs >= this.#playMsMax;
  }

  /** Lowers the time limit, so that a student who has deviated from the instructions gets feedback sooner. */
  shorten(): void {
    this.#playMsMax = strayPlayMsMax;
  }

  /** Delivers one message, fires one timer, or pauses for the viewer. Returns false if nothing was ready to run. */
  async advance(): Promise<boolean> {
    this.#signal.throwIfAborted();
    if (!this.#hasBegun) await this.#begin();
    const view = this.#cluster.view();
    const [next] = view.held;
    if (!next || view.nodes.some(({ state }) => state === 'starting')) {
      this.#playedMs += idleMs;
      await this.#cluster.untilChange(true);
      return false;
    }
    if (this.#wave === null) this.#beginWave(view, next);
    if (this.#pausesLeft === 0 || this.#watcher?.isHurried()) await this.#release(next);
    else {
      this.#pausesLeft -= 1;
      await this.#cluster.untilChange(true);
    }
    return true;
  }

  /**
   * Lets time pass until `work` has settled.
   * @throws {LetoError} LETO_TIMED_OUT
   */
  async during<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    const end = () => {
      isSettled = true;
    };
    work.then(end, end);
    await settle(this.#cluster);
    while (!isSettled) {
      if (this.isExhausted) throw new LetoError('LETO_TIMED_OUT', 'no reply comes');
      await this.#watcher?.onWait();
      await this.advance();
    }
    return work;
  }

  async #begin(): Promise<void> {
    this.#hasBegun = true;
    this.#watcher?.onBegin();
    if (this.#play === 'real time') await this.#cluster.dispatch({ type: 'speed', factor: 1 });
    else await stopTime(this.#cluster);
  }

  #beginWave(view: ClusterView, next: HeldEvent): void {
    const messages = view.held.filter((event) => event.type === 'message');
    const shows = this.#watcher?.shows ?? (() => true);
    const picture = pictureOf(view, shows);
    const seen = shows('messages') ? messages : [];
    const isNews = picture !== this.#picture || !seen.every(({ message }) => isRoutine(message));
    this.#picture = picture;
    this.#wave = new Set(messages.map(({ number }) => number));
    this.#waves += 1;
    this.#routineWaves = isNews ? 0 : this.#routineWaves + 1;
    const isSlow = this.#play === 'slow' || this.#play === 'loop';
    if (!isSlow || this.#routineWaves > routineWavesMax) return;
    const isOpening = this.#waves <= openingWaves && seen.length > 0;
    const isSeen = seen.length > 0;
    this.#pausesLeft = isNews || isOpening ? pauses.news : routinePause(next, shows, isSeen);
  }

  async #release(next: HeldEvent): Promise<void> {
    const isWatched = this.#watcher?.shows('timers') && !this.#watcher.isHurried();
    if (isFar(next, isWatched ? watchedSliceMs : nearMs)) {
      const ms = isWatched ? watchedSliceMs : sliceMs;
      this.#playedMs += ms;
      await this.#cluster.passTime(ms);
    } else {
      this.#playedMs += next.type === 'timer' ? Math.max(1, next.inMs) : 1;
      await this.#step();
      await settle(this.#cluster);
    }
    const waiting = this.#cluster.view().held;
    const isOfWave = (event: HeldEvent) =>
      event.type === 'message' && this.#wave?.has(event.number);
    if (!waiting.some(isOfWave)) this.#wave = null;
  }

  async #step(): Promise<void> {
    try {
      await this.#cluster.dispatch({ type: 'step', count: 1 });
    } catch (error) {
      // Ignore the error if the student has just resumed time or killed the last node.
      const { speed, held } = this.#cluster.view();
      if (toErrorData(error).code === 'LETO_CLUSTER_GONE' || (speed === 0 && held.length > 0))
        throw error;
    }
  }
}

/** Returns the pause before an event that brings no news. There is none if nothing would be seen to move. */
function routinePause(next: HeldEvent, shows: Watcher['shows'], hasMessages: boolean): number {
  if (shows('timers') || shows('leases')) return pauses.routine;
  return hasMessages && !isFar(next) ? pauses.routine : 0;
}

function isFar(event: HeldEvent, limitMs = nearMs): boolean {
  return event.type === 'timer' && event.inMs > limitMs;
}

/** Returns a fingerprint of the nodes' visible state. Slow playback pauses when it changes. */
function pictureOf({ nodes }: ClusterView, shows: Watcher['shows']): string {
  return JSON.stringify(
    nodes.map(({ state, report: own }) => [
      state,
      shows('roles') && own?.role,
      shows('terms') && own?.term,
      shows('votes') && [own?.votedFor, own?.leader],
      shows('logs') && [own?.lastLogIndex, own?.lastLogTerm, own?.commitIndex],
      shows('keys') && own?.lastApplied,
    ]),
  );
}
