/**
 * Records what the page receives, in the format of `up --record`, so that the user can rewind a live cluster. The
 * recording is kept in memory in parts, and the oldest part is discarded.
 */

import { Recorder, type RecordingSource } from '../../../../engines/recording/index.ts';

/** The recording is held in chunks of about `partCharsMax`, of which only the newest `partsMax` are kept. */
const partCharsMax = 4 * 1024 ** 2;
const partsMax = 4;

/** Added to the start time of each chunk of the recording, so that rounding cannot make timestamps go backwards. */
const partGapMs = 1;

/** A chunk of the recording. It starts with a header line and the full cluster state, so it needs no earlier chunk. */
interface Part {
  text: string;
}

export class Tape {
  readonly #source: RecordingSource;
  readonly #startedMs = performance.now();
  readonly startDateMs: number;
  #parts: Part[] = [];
  #recorder: Recorder | null = null;
  #stoppedMs: number | null = null;

  /** `dateMs` is the present on the clock of the cluster's events, from which the browser's clock may differ. */
  constructor(source: RecordingSource, dateMs: number) {
    this.#source = source;
    this.startDateMs = dateMs;
  }

  /** The time from the start of the recording until now, or until it was stopped. */
  get durationMs(): number {
    return (this.#stoppedMs ?? performance.now()) - this.#startedMs;
  }

  /** Starts a new chunk with the full cluster state. Call it to begin recording, and after any gap in the updates. */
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
      this.startDateMs + this.durationMs + partGapMs,
      this.startDateMs,
    );
  }

  /** Stops recording. Calling `cut` resumes it. */
  stop(): void {
    this.#stoppedMs ??= performance.now();
    void this.#recorder?.close();
    this.#recorder = null;
  }

  /** Returns the recording as one text. Each stored chunk begins with a header line, and only the first is kept. */
  text(): string {
    return this.#parts
      .filter(({ text }) => text !== '')
      .map(({ text }, at) => (at === 0 ? text : text.slice(text.indexOf('\n') + 1)))
      .join('');
  }
}
