/**
 * Plays a recording to the terminal or web UI in place of a live cluster, and controls position, speed and pause.
 * recording.ts computes the cluster's state at a given time.
 */

import { LetoError, Listeners } from '../../core/base/index.ts';
import {
  type AnswerTo,
  type ClusterHandle,
  type ClusterView,
  clockText,
  entryHistoryInView,
  type KeyAction,
  type Question,
  speedText,
} from '../../core/control/index.ts';
import type { Recording } from './recording.ts';

/** The factors of real time at which a recording can be played. */
export const playbackSpeeds: readonly number[] = [0.1, 0.2, 0.5, 1, 2, 4, 8, 16];
/** How often the playback position advances. It matches the frame rate of the UI. */
const tickMs = 100;

/** Plays a recording: offers the same view and subscription as a live cluster. Times are in ms. */
export class Player implements ClusterHandle {
  readonly #recording: Recording;
  readonly #startedAtMs: number;
  readonly #listeners = new Listeners();
  #timer: ReturnType<typeof setTimeout> | null = null;
  #view: ClusterView;
  #t: number;
  #speed = 1;
  #isPaused = false;

  /** Starts at `t`, in milliseconds since the recording began. */
  constructor(recording: Recording, t: number) {
    this.#recording = recording;
    this.#startedAtMs = Date.parse(recording.head.startedAt);
    this.#t = t;
    this.#view = recording.viewAt(t);
  }

  start(): void {
    let lastMs = performance.now();
    this.#timer ??= setInterval(() => {
      const nowMs = performance.now();
      this.advance(nowMs - lastMs);
      lastMs = nowMs;
    }, tickMs);
  }

  stop(): void {
    if (this.#timer) clearInterval(this.#timer);
    this.#timer = null;
  }

  view(): ClusterView {
    return this.#view;
  }

  /** The position, in milliseconds since the recording began. */
  get positionMs(): number {
    return this.#t;
  }

  get speed(): number {
    return this.#speed;
  }

  get isPlaying(): boolean {
    return !this.#isPaused && !this.#isOver;
  }

  /** Calls `onReplaced` when playback moves. `_listener` is unused, because playback has no incremental updates. */
  watch(_listener: unknown, onReplaced = () => {}): () => void {
    return this.subscribe(onReplaced);
  }

  async dispatch(): Promise<never> {
    throw readOnlyError();
  }

  /** Answers a `why` query (what happened to a log entry) from the recording. Other queries need a live node. */
  async ask<Q extends Question>(question: Q): Promise<AnswerTo<Q>> {
    if (question.type !== 'why') throw readOnlyError();
    return entryHistoryInView(this.view(), question.index) as AnswerTo<Q>;
  }

  /** Calls `listener` after every change of the view. Returns a function that unsubscribes it. */
  readonly subscribe = this.#listeners.subscribe;

  /**
   * Advances the playback by `realMs`, scaled by the speed. No effect while paused or at the end.
   */
  advance(realMs: number): void {
    if (this.isPlaying) this.#goTo(this.#t + realMs * this.#speed);
  }

  /** Carries out what a key or a button asks for. */
  control(action: KeyAction<'replay'>): void {
    const { durationMs, eventTimesMs } = this.#recording;
    const actions: Record<typeof action, () => void> = {
      playOrPause: () => this.#playOrPause(),
      nextEvent: () => this.#goTo(eventTimesMs.find((t) => t > this.#t) ?? durationMs),
      backSecond: () => this.#goTo(this.#t - 1000),
      forwardSecond: () => this.#goTo(this.#t + 1000),
      backTenSeconds: () => this.#goTo(this.#t - 10_000),
      forwardTenSeconds: () => this.#goTo(this.#t + 10_000),
      playSlower: () => this.#setSpeed(playbackSpeeds.findLast((speed) => speed < this.#speed)),
      playFaster: () => this.#setSpeed(playbackSpeeds.find((speed) => speed > this.#speed)),
      toStart: () => this.#goTo(0),
      toEnd: () => this.#goTo(durationMs),
    };
    actions[action]();
  }

  /** Toggles between playing and paused. At the end, restarts from the beginning. */
  #playOrPause(): void {
    const isOver = this.#isOver;
    this.#isPaused = isOver ? false : !this.#isPaused;
    this.#goTo(isOver ? 0 : this.#t);
  }

  #setSpeed(speed = this.#speed): void {
    this.#speed = speed;
    this.#goTo(this.#t);
  }

  /** Seeks to `t` and pauses. */
  pauseAt(t: number): void {
    this.#isPaused = true;
    this.#goTo(t);
  }

  /** Returns what the recorded cluster's monotonic clock showed at the current playback position. */
  nowMs(): number {
    return this.#recording.clockMsAt(this.#t);
  }

  /** The date at the current time of the recording. */
  dateMs(): number {
    return this.#startedAtMs + this.#t;
  }

  /** Returns the position and speed, and whether it is paused or ended: `REPLAY 0:34 / 2:10 4x`. */
  statusText(): string {
    const duration = clockText(this.#recording.durationMs);
    const speed = this.#speed === 1 ? '' : ` ${speedText(this.#speed)}`;
    const state = this.#isOver ? ' ended' : this.#isPaused ? ' paused' : '';
    return `REPLAY ${clockText(this.#t)} / ${duration}${speed}${state}`;
  }

  get #isOver(): boolean {
    return this.#t >= this.#recording.durationMs;
  }

  /** Seeks to `t`. Always creates a new state object, so that subscribers redraw even if only the time changed. */
  #goTo(t: number): void {
    this.#t = Math.max(0, Math.min(t, this.#recording.durationMs));
    this.#view = { ...this.#recording.viewAt(this.#t) };
    this.#listeners.emit();
  }
}

function readOnlyError(): LetoError {
  return new LetoError('LETO_NODE_STATE', 'this is a recording: nothing in it can be changed');
}
