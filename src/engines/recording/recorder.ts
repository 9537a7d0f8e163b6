/**
 * Writes a cluster's telemetry as lines of a recording, from `begin` to `close`. It applies no backpressure: if the
 * disk is too slow, lines are dropped, counted in the file, and reported by `warn`. `TelemetryFilter` omits what a
 * replay does not need; engines/cluster/watch/recording-file.ts is the sink.
 */

import { thrownMessage } from '../../core/base/index.ts';
import type { ClusterHandle, Telemetry } from '../../core/control/index.ts';
import {
  type RecordingHead,
  type RecordingLine,
  recordingFormat,
  recordingVersion,
} from './format.ts';
import { TelemetryFilter } from './telemetry-filter.ts';

/** The destination of a recording. `write` receives one or more complete lines, in order. */
export interface RecordingSink {
  write(text: string): Promise<void>;
  close(): Promise<void>;
}

export type RecordingSource = Pick<ClusterHandle, 'view' | 'nowMs' | 'watch'>;

/** How often the recording is flushed, and so the longest period that is lost if the process is killed. */
const flushEveryMs = 100;
/** With more characters than this in the write queue, reports of messages between nodes are dropped. */
export const messagesQueuedCharsMax = 1024 ** 2;
/** With more characters than this in the write queue, state changes are dropped until the queue drains. */
export const changesQueuedCharsMax = 8 * 1024 ** 2;

export class Recorder {
  readonly #sink: RecordingSink;
  readonly #warn: (message: string) => void;
  readonly #now: () => number;
  readonly #filter = new TelemetryFilter();
  #source: RecordingSource | null = null;
  #stopWatching = () => {};
  #beganAtMs = 0;
  #queue: string[] = [];
  #queuedChars = 0;
  #missed = { messages: 0, changes: 0 };
  #writing: Promise<void> | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #hasFailed = false;
  #hasMissed = false;

  /** `warn` receives one sentence per problem. `now` is a monotonic clock in milliseconds. */
  constructor(
    sink: RecordingSink,
    warn: (message: string) => void,
    now: () => number = () => performance.now(),
  ) {
    this.#sink = sink;
    this.#warn = warn;
    this.#now = now;
  }

  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** Starts recording. Timestamps in the recording count from `startMs`. Both it and `nowMs` are Unix times. */
  begin(source: RecordingSource, nowMs: number, startMs: number): void {
    const view = source.view();
    const sinceMs = Math.max(0, nowMs - startMs);
    this.#beganAtMs = this.#now() - sinceMs;
    this.#source = source;
    this.#enqueue({
      format: recordingFormat,
      version: recordingVersion,
      cluster: view.cluster,
      startedAt: new Date(nowMs - sinceMs).toISOString(),
      clockMs: source.nowMs() - sinceMs,
    });
    this.#enqueue({ t: this.#t(), view });
    this.#stopWatching = source.watch((telemetry) => this.#record(telemetry));
  }

  /** Stops recording. Resolves when everything is written and the sink is closed. */
  async close(): Promise<void> {
    this.#stopWatching();
    while (this.#queue.length > 0 || this.#writing || this.#isBehind()) await this.#flush();
    if (this.#timer) clearTimeout(this.#timer);
    await this.#sink.close().catch((error: unknown) => this.#fail(error));
  }

  #record(telemetry: Telemetry): void {
    const t = this.#t();
    const isTraffic = telemetry.type === 'traffic';
    const max = isTraffic ? messagesQueuedCharsMax : changesQueuedCharsMax;
    if (this.#missed.changes > 0 || this.#queuedChars > max) {
      this.#countMissed(isTraffic);
      return;
    }
    const filtered = this.#filter.filter(t, telemetry);
    if (filtered) this.#enqueue({ t, telemetry: filtered });
  }

  #countMissed(isTraffic: boolean): void {
    if (this.#hasFailed) return;
    this.#missed[isTraffic ? 'messages' : 'changes'] += 1;
    if (this.#hasMissed) return;
    this.#hasMissed = true;
    this.#warn(
      'the disk is too slow for the recording: parts are missing, and the file marks where',
    );
  }

  #enqueue(line: RecordingHead | RecordingLine): void {
    if (this.#hasFailed) return;
    const text = `${JSON.stringify(line)}\n`;
    this.#queue.push(text);
    this.#queuedChars += text.length;
    this.#flushSoon();
  }

  #flush(): Promise<void> {
    this.#writing ??= this.#write().finally(() => {
      this.#writing = null;
      this.#timer = null;
      this.#catchUp();
      if (this.#queue.length > 0) this.#flushSoon();
    });
    return this.#writing;
  }

  async #write(): Promise<void> {
    const text = this.#queue.join('');
    this.#queue = [];
    if (text !== '') await this.#sink.write(text).catch((error: unknown) => this.#fail(error));
    this.#queuedChars -= text.length;
  }

  #flushSoon(): void {
    this.#timer ??= setTimeout(() => void this.#flush(), flushEveryMs);
  }

  /** Records how many lines a slow disk caused to be dropped. Replaces dropped state changes with the full state. */
  #catchUp(): void {
    if (!this.#source || !this.#isBehind()) return;
    if (this.#queuedChars > messagesQueuedCharsMax / 2) return;
    const missed = this.#missed;
    this.#missed = { messages: 0, changes: 0 };
    this.#enqueue({ t: this.#t(), missed });
    if (missed.changes > 0) this.#enqueue({ t: this.#t(), view: this.#source.view() });
  }

  #isBehind(): boolean {
    return this.#missed.messages + this.#missed.changes > 0;
  }

  /** Gives up the recording. The cluster is not affected. */
  #fail(error: unknown): void {
    this.#hasFailed = true;
    this.#stopWatching();
    this.#queue = [];
    this.#missed = { messages: 0, changes: 0 };
    const why = thrownMessage(error);
    this.#warn(`recording stopped: ${why}; what was written so far is kept`);
  }

  #t(): number {
    return Math.round(this.#now() - this.#beganAtMs);
  }
}
