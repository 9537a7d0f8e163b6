/**
 * Filters out telemetry that a replay does not need. In an idle cluster nearly all of it is heartbeats and the
 * resulting election timer resets, thirty times a second.
 */

import {
  isTimerFull,
  type MessageNote,
  type NodeId,
  type NodeView,
  type Telemetry,
} from '../../core/control/index.ts';

type Traffic = Extract<Telemetry, { readonly type: 'traffic' }>;
type NodeChange = Extract<Telemetry, { readonly type: 'node' }>;

/** While a node keeps sending the same messages, such as heartbeats, they are recorded only this often. */
const sameMessagesEveryMs = 1000;
/** When a node reports a batch of Raft messages that it has sent, only this many of the newest are recorded. */
export const notesRecordedMax = 8;

export class TelemetryFilter {
  readonly #reports = new Map<NodeId, string>();
  readonly #messages = new Map<
    NodeId,
    { readonly t: number; readonly texts: ReadonlySet<string> }
  >();

  /** Returns the telemetry to record, or null when it can be left out. `t` is in milliseconds. */
  filter(t: number, telemetry: Telemetry): Telemetry | null {
    if (telemetry.type === 'traffic') return this.#filterTraffic(t, telemetry);
    if (telemetry.type === 'node' && !this.#isNew(telemetry)) return null;
    return telemetry;
  }

  #isNew({ id, change }: NodeChange): boolean {
    const text = comparableText(change);
    if (text !== null && text === this.#reports.get(id)) return false;
    if (text === null) this.#reports.delete(id);
    else this.#reports.set(id, text);
    return true;
  }

  /** Returns null for a report of sent messages that repeats a recent one. A report of silence is always kept. */
  #filterTraffic(t: number, { type, from, report }: Traffic): Traffic | null {
    const notes = report.notes.slice(-notesRecordedMax);
    const texts = new Set(notes.map(textOf));
    const last = this.#messages.get(from);
    const isSilent = report.sent.length === 0;
    if (last && !isSilent && t - last.t < sameMessagesEveryMs) {
      if ([...texts].every((text) => last.texts.has(text))) return null;
    }
    this.#messages.set(from, { t, texts });
    return { type, from, report: { notes, sent: report.sent, overMs: Math.round(report.overMs) } };
  }
}

/**
 * Serializes the node's status report in `change` so that repeats can be detected, ignoring small movements of the
 * election timer. Returns null unless the report is all that changed.
 */
function comparableText(change: Partial<Omit<NodeView, 'id'>>): string | null {
  const { report, ...others } = change;
  if (!report || Object.keys(others).length > 0) return null;
  const timer = report.electionTimer;
  const isFull = timer && isTimerFull(timer);
  return JSON.stringify({ ...report, electionTimer: isFull ? 'full' : timer });
}

function textOf({ to, type, term, details, isLost }: MessageNote): string {
  return [to, type, term, details, isLost].join('|');
}
