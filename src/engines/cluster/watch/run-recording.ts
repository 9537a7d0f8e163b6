/**
 * Records the cluster to a file, from its start (`up --record`) or from any later time. The format of
 * the file is in src/engines/recording.
 */

import { resolve } from 'node:path';
import { LetoError } from '../../../core/base/index.ts';
import { commandLineFor, type Intent, type Telemetry } from '../../../core/control/index.ts';
import { userPath } from '../../../node/platform/index.ts';
import { Recorder, withoutClients } from '../../recording/index.ts';
import { type Board, sharedNowMs } from './board.ts';
import { createRecordingFile, type RecordingFile } from './recording-file.ts';

type RecordIntent = Extract<Intent, { readonly type: 'record' }>;

interface Recording {
  readonly path: string;
  readonly file: RecordingFile;
  /** Writes the cluster's changes to `file`. Null between creating the file and starting to record. */
  recorder: Recorder | null;
}

/** Records a cluster's activity to one file at a time, and tells the UIs whether a recording is in progress. */
export class RunRecording {
  readonly #board: Board;
  readonly #watch: (listener: (telemetry: Telemetry) => void) => () => void;
  #current: Recording | null = null;
  #lastChange: Promise<unknown> = Promise.resolve();

  constructor(board: Board, watch: (listener: (telemetry: Telemetry) => void) => () => void) {
    this.#board = board;
    this.#watch = watch;
  }

  /**
   * Starts or stops recording. Calls are serialized, because each opens or closes a file.
   * @throws {LetoError} as `create` does; LETO_NODE_STATE when there is nothing to stop
   */
  change(intent: RecordIntent): Promise<void> {
    const change = this.#lastChange.then(() => this.#carryOut(intent));
    this.#lastChange = change.catch(() => {});
    return change;
  }

  async #carryOut({ isOn, file }: RecordIntent): Promise<void> {
    if (!isOn) return this.#stop();
    await this.create(file);
    this.begin({ sinceStart: false });
  }

  /**
   * Creates the recording's file ahead of time, so that a bad path is reported before anything else happens.
   * @throws {LetoError} LETO_DATA_UNWRITABLE; LETO_NODE_STATE when a recording is already in progress
   */
  async create(path: string = this.#defaultPath()): Promise<void> {
    if (this.#current) {
      const stop = commandLineFor(this.#board.view.cluster, 'record --stop');
      const message = `this cluster is being recorded to ${this.#current.path}; stop that first: ${stop}`;
      throw new LetoError('LETO_NODE_STATE', message);
    }
    const whole = resolve(userPath(path));
    this.#current = { path: whole, file: await createRecordingFile(whole), recorder: null };
  }

  /** Starts recording, if `create` has opened a file. With `sinceStart`, times count from the cluster's first event. */
  begin({ sinceStart }: { readonly sinceStart: boolean }): void {
    const current = this.#current;
    if (!current) return;
    const { path, file } = current;
    const recorder = new Recorder(file, (message) => {
      this.#board.record(null, {
        type: 'warned',
        reason: { type: 'warning', message: `${path}: ${message}` },
      });
      if (recorder.hasFailed) this.#board.publish({ type: 'faults', change: { recording: null } });
    });
    current.recorder = recorder;
    const [first] = this.#board.view.events;
    const startedAt = sinceStart && first ? Date.parse(first.at) : Date.now();
    const startedAtMs = sharedNowMs() - (Date.now() - startedAt);
    this.#board.publish({
      type: 'faults',
      change: { recording: { file: path, startedAtMs } },
    });
    this.#board.record(null, { type: 'recordingStarted', file: path });
    const source = { view: () => this.#board.view, nowMs: sharedNowMs, watch: this.#watch };
    recorder.begin(withoutClients(source), Date.now(), startedAt);
  }

  async #stop(): Promise<void> {
    if (!this.#current) {
      const start = commandLineFor(this.#board.view.cluster, 'record');
      throw new LetoError('LETO_NODE_STATE', `nothing is being recorded; start with: ${start}`);
    }
    this.#board.record(null, { type: 'recordingStopped', file: this.#current.path });
    await this.#end();
  }

  async close(): Promise<void> {
    await this.#lastChange;
    await this.#end();
  }

  async #end(): Promise<void> {
    const current = this.#current;
    this.#current = null;
    if (current?.recorder) await current.recorder.close();
    else await current?.file.discard();
    if (current) this.#board.publish({ type: 'faults', change: { recording: null } });
  }

  #defaultPath(): string {
    const time = new Date().toISOString().slice(0, 19).replace(/[-:]/g, '').replace('T', '-');
    return `leto-${this.#board.view.cluster}-${time}.jsonl`;
  }
}
