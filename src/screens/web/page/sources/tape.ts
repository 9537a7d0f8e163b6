/**
 * Records what the page receives, as `up --record` does, so that one can go back while the cluster runs.
 * It keeps the latest parts in memory and forgets the oldest.
 */

import type { ClusterView, Telemetry } from '../../../../core/control/index.js';
import { Recorder } from '../../../../engines/recording/index.js';

/** The size from which on a part is followed by a new one, and how many parts are kept. */
const partCharsMax = 4 * 1024 ** 2;
const partsMax = 4;

interface TapeSource {
  view(): ClusterView;
  nowMs(): number;
  watch(listener: (telemetry: Telemetry) => void): () => void;
}

/** Keeps times from falling between two parts, each of which rounds them. */
const partGapMs = 1;

/** What one recorder writes: it begins with a head and a full view. */
interface Part {
  text: string;
}

export class Tape {
  readonly #source: TapeSource;
  readonly #startedMs = performance.now();
  readonly #startDateMs = Date.now();
  #parts: Part[] = [];
  #recorder: Recorder | null = null;
  #stoppedMs: number | null = null;

  constructor(source: TapeSource) {
    this.#source = source;
  }

  /** The time since the tape began, in milliseconds. */
  get durationMs(): number {
    return (this.#stoppedMs ?? performance.now()) - this.#startedMs;
  }

  get startDateMs(): number {
    return this.#startDateMs;
  }

  /** Begins a part with the present view: at the start, and where changes may be missing. */
  cut(): void {
    this.#stoppedMs = null;
    void this.#recorder?.close();
    const part: Part = { text: '' };
    this.#parts = [...this.#parts, part].slice(-partsMax);
    const write = async (text: string) => {
      part.text += text;
      if (part.text.length > partCharsMax && part === this.#parts.at(-1) && this.#recorder)
        this.cut();
    };
    this.#recorder = new Recorder({ write, close: async () => {} }, () => {});
    this.#recorder.begin(
      this.#source,
      this.#startDateMs + this.durationMs + partGapMs,
      this.#startDateMs,
    );
  }

  /** Ends the tape here, until the next `cut`. */
  stop(): void {
    this.#stoppedMs ??= performance.now();
    void this.#recorder?.close();
    this.#recorder = null;
  }

  /** Returns a whole recording: only its first part keeps its head. */
  text(): string {
    return this.#parts
      .filter(({ text }) => text !== '')
      .map(({ text }, at) => (at === 0 ? text : text.slice(text.indexOf('\n') + 1)))
      .join('');
  }
}
