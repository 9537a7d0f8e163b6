/**
 * The messages that travel on the stage while time runs. A message is too fast to be seen, so it is shown
 * for a moment after it was sent. What is sent meanwhile on the same way is left out, so that twenty
 * heartbeats a second become one pulse.
 */

import type { MessageNote } from '../../../../core/control/index.js';
import { messageWords } from '../../../picture/index.js';
import type { Spot } from './message-spots.js';

export interface Flight {
  readonly note: MessageNote;
  readonly startMs: number;
  readonly endMs: number;
  /** Where the message has waited, and its number. Absent when it comes straight from its sender. */
  readonly waited?: { readonly spot: Spot; readonly number: number };
}

/** How many messages travel at once. */
export const flightsMax = 48;
const flightMs = { real: 550, slowest: 900 } as const;
/** The rest between two pulses of heartbeats in real time. */
const restMs = 550;
/** What a node sends within this time counts as one round. */
const roundMs = 120;
/** Above this speed, the acknowledgements of heartbeats are left out. */
const detailedSpeedMax = 0.25;

/** Returns the notes that were added to a list that grows at its end. Null when it is another list. */
export function newNotes(
  before: readonly MessageNote[],
  after: readonly MessageNote[],
): readonly MessageNote[] | null {
  const last = before.at(-1);
  const at = last ? after.lastIndexOf(last) : -1;
  return last && at < 0 ? null : after.slice(at + 1);
}

export function isDetailed(speed: number): boolean {
  return speed <= detailedSpeedMax;
}

/** Returns the flights to begin for new messages. `recent` are the latest that were begun. */
export function flightsFor(
  recent: readonly Flight[],
  notes: readonly MessageNote[],
  nowMs: number,
  speed: number,
): Flight[] {
  const lastingMs = flightMs.real + (flightMs.slowest - flightMs.real) * (1 - Math.min(1, speed));
  const begun: Flight[] = [];
  // A reply follows its request, and a heartbeat gives way to entries.
  const rank = (note: MessageNote) => (isReply(note) ? 2 : Number(kindOf(note) === 'heartbeat'));
  for (const note of [...notes].sort((a, b) => rank(a) - rank(b))) {
    const startOf = isReply(note) ? replyStartMs : requestStartMs;
    const startMs = startOf([...recent, ...begun], note, nowMs, speed);
    if (startMs !== null) begun.push({ note, startMs, endMs: startMs + lastingMs });
  }
  return begun;
}

/** A node begins a round when its last one of that kind has arrived. Returns null for a message that is left out. */
function requestStartMs(
  flights: readonly Flight[],
  note: MessageNote,
  nowMs: number,
  speed: number,
): number | null {
  const isHeartbeat = kindOf(note) === 'heartbeat';
  const sinceMs = nowMs - (isHeartbeat && !isDetailed(speed) ? restMs : 0);
  const isBusy = flights.some(({ note: other, startMs, endMs }) => {
    if (other.from !== note.from || other.type !== note.type || other.term !== note.term)
      return false;
    if (endMs <= sinceMs || (!isHeartbeat && kindOf(other) === 'heartbeat')) return false;
    return other.to === note.to || startMs < nowMs - roundMs;
  });
  return isBusy ? null : nowMs;
}

/** A reply leaves when the request that is shown arrives. Returns null for one that is left out. */
function replyStartMs(
  flights: readonly Flight[],
  note: MessageNote,
  nowMs: number,
  speed: number,
): number | null {
  const { from, to, type } = note;
  const request = flights.findLast(
    ({ note: other, endMs }) =>
      other.from === to && other.to === from && `${other.type}Reply` === type && endMs > nowMs,
  );
  const isRoutine = type === 'AppendEntriesReply' && kindOf(note) === 'yes';
  if (isRoutine && (!request || (kindOf(request.note) === 'heartbeat' && !isDetailed(speed))))
    return null;
  const startMs = request?.endMs ?? nowMs;
  const isBusy = flights.some(
    ({ note: other, endMs }) =>
      other.from === from &&
      other.to === to &&
      kindOf(other) === kindOf(note) &&
      endMs > startMs + roundMs,
  );
  return isBusy ? null : startMs;
}

function isReply({ type }: MessageNote): boolean {
  return type.endsWith('Reply');
}

function kindOf(note: MessageNote) {
  return messageWords(note).kind;
}
