/**
 * Reads a file written by `up --record`, and reconstructs the cluster's state at any time, for playback and reports.
 * However long the file is, memory holds only some saved states (keyframes) and the lines between two of them.
 */

import { assertPresent } from '../../core/base/index.ts';
import { type ClusterEvent, type ClusterView, foldTelemetry } from '../../core/control/index.ts';
import { type Missed, type RecordingHead, type RecordingLine, recordingLimits } from './format.ts';
import type { LineSource, TextLine } from './line-source.ts';
import {
  damagedRecordingError,
  emptyRecordingError,
  type LineParser,
  lineParserFor,
  notARecordingError,
  parseHead,
  shownLine,
} from './parse-line.ts';

/** An event and its time, in milliseconds since the recording began. */
export interface TimedEvent {
  readonly t: number;
  readonly event: ClusterEvent;
}

/** The cluster's state after one line of a recording file has been replayed. */
interface Moment {
  readonly t: number;
  readonly view: ClusterView;
  /** The cluster events that first appear in this line of the recording. */
  readonly events: readonly TimedEvent[];
  readonly missed: Missed | null;
}

/** The most cluster states kept in memory for seeking in a recording. States in between are replayed on demand. */
const keyframesMax = 256;
const keyframeEveryBytesMin = 64 * 1024;

/** A position in the recording file and the cluster's state just before it. A seek replays lines from here. */
interface Keyframe {
  readonly offset: number;
  readonly lineNumber: number;
  /** The timestamp of the line at `offset`, in milliseconds since the recording began. */
  readonly t: number;
  readonly view: ClusterView;
}

interface NumberedLine {
  readonly line: RecordingLine;
  readonly offset: number;
  readonly number: number;
}

interface FoldedLine extends NumberedLine {
  /** The cluster's state before this line is applied. Null for the first line. */
  readonly before: ClusterView | null;
  readonly view: ClusterView;
}

/**
 * Where the last seek in a recording ended, so that the next can continue from there. `lines` are the lines after the
 * saved state number `keyframe`, and `view` is the cluster's state once the first `at` of them are replayed.
 */
interface Cursor {
  readonly keyframe: number;
  readonly lines: readonly RecordingLine[];
  readonly at: number;
  readonly t: number;
  readonly view: ClusterView;
}

export class Recording {
  readonly path: string;
  readonly head: RecordingHead;
  readonly #source: LineSource;
  readonly #bodyOffset: number;
  readonly #parseLine: LineParser;
  readonly #keyframes: Keyframe[] = [];
  readonly #eventTimesMs: number[] = [];
  #bodyLineNumber = 1;
  #durationMs = 0;
  #cursor: Cursor | null = null;

  /**
   * Indexes a recording up to the present end of its source; `close` it afterwards.
   * @throws {LetoError} LETO_DATA_FOREIGN, LETO_DATA_DAMAGED
   */
  constructor(source: LineSource) {
    this.path = source.name;
    this.#source = source;
    let first: TextLine | null = null;
    for (first of source.lines(0, source.end)) {
      this.#bodyLineNumber += 1;
      if (first?.text.trim() !== '') break;
    }
    if (!first) {
      throw source.end === 0 ? emptyRecordingError(this.path) : notARecordingError(this.path);
    }
    this.head = parseHead(this.path, first.text);
    this.#bodyOffset = first.end;
    this.#parseLine = lineParserFor(source, this.head.version, first.end);
    this.#buildIndex();
  }

  get durationMs(): number {
    return this.#durationMs;
  }

  /** Converts `t`, in ms since the recording began, to the monotonic clock of the recorded cluster. */
  clockMsAt(t: number): number {
    return (this.head.clockMs ?? Date.parse(this.head.startedAt)) + t;
  }

  /** The times of all events in order, in milliseconds since the recording began. */
  get eventTimesMs(): readonly number[] {
    return this.#eventTimesMs;
  }

  /**
   * Returns the view at `t` milliseconds, including every change of that millisecond. Before the
   * first line it is the first view.
   */
  viewAt(t: number): ClusterView {
    const keyframe = Math.max(
      0,
      this.#keyframes.findLastIndex((one) => one.t <= t),
    );
    const { lines, ...start } = this.#cursorFor(keyframe, t);
    let { at, view } = start;
    for (let line = lines[at]; line && line.t <= t; line = lines[at]) {
      view = fold(view, line);
      at += 1;
    }
    this.#cursor = { keyframe, lines, at, t, view };
    return view;
  }

  *moments(): Generator<Moment> {
    for (const { line, before, view } of this.#foldedLines()) {
      const missed = 'missed' in line ? line.missed : null;
      yield { t: line.t, view, events: this.#newEvents(before, line), missed };
    }
  }

  /** Returns the whole recording as text, without secrets. Null when its source is larger than `sizeMax`. */
  text(sizeMax: number): string | null {
    const { end } = this.#source;
    if (end > sizeMax) return null;
    return Array.from(
      this.#source.lines(0, end),
      (line) => `${shownLine(line?.text ?? '')}\n`,
    ).join('');
  }

  close(): void {
    this.#source.close();
  }

  #cursorFor(keyframe: number, t: number): Cursor {
    const cursor = this.#cursor;
    if (cursor?.keyframe === keyframe && cursor.t <= t) return cursor;
    const start = assertPresent(this.#keyframes[keyframe], 'a recording has keyframes');
    const end = this.#keyframes[keyframe + 1]?.offset;
    const lines =
      cursor?.keyframe === keyframe
        ? cursor.lines
        : Array.from(this.#lines(start.offset, end, start.lineNumber), ({ line }) => line);
    return { keyframe, lines, at: 0, t: start.t, view: start.view };
  }

  #buildIndex(): void {
    const everyBytes = Math.max(keyframeEveryBytesMin, this.#source.end / keyframesMax);
    const ids = new Set<string>();
    for (const { line, offset, number, before, view } of this.#foldedLines()) {
      this.#checkNodes(view, ids, number);
      if (line.t < this.#durationMs)
        throw damagedRecordingError(this.path, number, 'time goes backwards');
      const last = this.#keyframes.at(-1);
      if (!last || offset - last.offset >= everyBytes) {
        this.#keyframes.push({ offset, lineNumber: number, t: line.t, view: before ?? view });
      }
      this.#durationMs = line.t;
      for (const { t } of this.#newEvents(before, line)) this.#eventTimesMs.push(t);
    }
    if (this.#keyframes.length === 0) throw emptyRecordingError(this.path);
  }

  /** Collects node ids in `ids`, and throws if the recording has too many nodes to replay or report on quickly. */
  #checkNodes({ nodes, rates }: ClusterView, ids: Set<string>, number: number): void {
    const { nodeIdsMax } = recordingLimits;
    for (const { id } of nodes) ids.add(id);
    for (const { from, to } of rates) ids.add(from).add(to);
    if (Math.max(ids.size, nodes.length) <= nodeIdsMax && rates.length <= nodeIdsMax ** 2) return;
    throw damagedRecordingError(this.path, number, `there are more than ${nodeIdsMax} nodes`);
  }

  *#foldedLines(): Generator<FoldedLine> {
    let view: ClusterView | null = null;
    for (const numbered of this.#lines()) {
      const before: ClusterView | null = view;
      const { line, number } = numbered;
      if (before) view = fold(before, line);
      else if ('view' in line) view = line.view;
      else
        throw damagedRecordingError(this.path, number, 'a recording must begin with a full view');
      yield { ...numbered, before, view };
    }
  }

  *#lines(
    from = this.#bodyOffset,
    to = this.#source.end,
    firstNumber = this.#bodyLineNumber,
  ): Generator<NumberedLine> {
    let number = firstNumber;
    for (const found of this.#source.lines(from, to)) {
      if (!found) throw damagedRecordingError(this.path, number, 'the line is too long');
      const { text, offset } = found;
      const lines = text.trim() === '' ? [] : this.#parseLine(number, text);
      for (const line of lines) yield { line, offset, number };
      number += 1;
    }
  }

  /**
   * Returns the events that `line` adds. A line with the full state also holds older events, which are skipped: those
   * of earlier lines, and those from before the recording began.
   */
  #newEvents(before: ClusterView | null, line: RecordingLine): TimedEvent[] {
    if ('telemetry' in line) {
      const { telemetry } = line;
      return telemetry.type === 'event' ? [{ t: line.t, event: telemetry.event }] : [];
    }
    if (!('view' in line)) return [];
    const lastOrder = before?.events.at(-1)?.order ?? 0;
    const since = Date.parse(this.head.startedAt);
    return line.view.events
      .filter(({ order }) => order > lastOrder)
      .map((event) => ({ t: Math.min(line.t, Date.parse(event.at) - since), event }))
      .filter(({ t }) => t >= 0);
  }
}

function fold(view: ClusterView, line: RecordingLine): ClusterView {
  if ('view' in line) return line.view;
  return 'telemetry' in line ? foldTelemetry(view, line.telemetry) : view;
}
