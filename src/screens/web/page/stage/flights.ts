/**
 * Schedules the animations ("flights") of the messages that change nothing, such as heartbeats and lost messages, while
 * time runs. The others are part of a transition. Real messages are too fast to see, so each is animated after it was
 * sent. Others on the same link are skipped meanwhile, so that twenty heartbeats a second appear as one pulse.
 */

import type { MessageNote } from '../../../../core/control/index.ts';
import { messageWords } from '../../../picture/index.ts';
import type { Spot } from './message-spots.ts';

export interface Flight {
  readonly note: MessageNote;
  readonly startMs: number;
  readonly endMs: number;
  /** Where the message waited while the clock was stopped. Absent if it was never held up. */
  readonly spot?: Spot | undefined;
  /** True if the user has dropped the message where it waited. */
  readonly isDropped?: boolean | undefined;
}

/** The maximum number of concurrent message animations. */
export const flightsMax = 48;
const flightMs = { real: 550, slowest: 900 } as const;
/** The pause between two heartbeat animations, in real time. */
const restMs = 550;
/** Messages that a node sends within this interval are animated together as one broadcast. */
const roundMs = 120;
/** Above this simulation speed, replies to heartbeats are not animated. */
const detailedSpeedMax = 0.25;
/** Above this speed, an election has begun before its PreVotes could be seen to arrive. */
const preVoteSpeedMax = 0.02;

/** Returns the messages in `after` that follow the last message of `before`, or null if that message is gone. */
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

/** True for a message that a transition shows instead, or that would be seen out of its order beside one. */
export function isLeftToTransitions(note: MessageNote, speed: number): boolean {
  if (note.type.startsWith('PreVote')) return speed > preVoteSpeedMax;
  if (note.isLost) return false;
  const kind = kindOf(note);
  return kind === 'entries' || kind === 'no' || note.type.startsWith('RequestVote');
}

/** Returns the animations to start for new messages, given the `recent` animations. */
export function flightsFor(
  recent: readonly Flight[],
  notes: readonly MessageNote[],
  nowMs: number,
  speed: number,
): Flight[] {
  const lastingMs = flightMs.real + (flightMs.slowest - flightMs.real) * (1 - Math.min(1, speed));
  const begun: Flight[] = [];
  // Schedule heartbeats after other requests, which take priority, and replies last.
  const rank = (note: MessageNote) => (isReply(note) ? 2 : Number(kindOf(note) === 'heartbeat'));
  for (const note of [...notes].sort((a, b) => rank(a) - rank(b))) {
    const startOf = isReply(note) ? replyStartMs : requestStartMs;
    const startMs = startOf([...recent, ...begun], note, nowMs, speed);
    if (startMs !== null) begun.push({ note, startMs, endMs: startMs + lastingMs });
  }
  return begun;
}

/** Returns when to animate a Raft request, or null if a similar request from the same node is being animated. */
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

/** Returns when to animate a Raft reply (after its request's animation), or null if it should not be shown. */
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
