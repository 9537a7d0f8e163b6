/**
 * Recovers the facts that earlier releases wrote only as sentences: the kind of an observation (up to 0.6.0), and what a
 * message says (0.1.0). The patterns are the words of those releases, so they stay as they are when a sentence is reworded.
 */

import type {
  ClusterEvent,
  ClusterView,
  HeldEvent,
  MessageNote,
  Observation,
  Telemetry,
} from '../../core/control/index.ts';

const polledKinds = Object.entries({
  unreachable: /^\S+ is unreachable/,
  reachable: /^\S+ is reachable/,
  restarted: /^\S+ has restarted/,
  snapshot: /^\S+ has a snapshot/,
  leader: /^\S+ is the leader/,
  candidate: /^\S+ is a candidate/,
  follower: /^\S+ follows/,
  leaderless: /^\S+ knows no leader/,
  joined: /^\S+ has joined/,
  left: /^\S+ has left/,
  membershipChanged: /^\S+ is now a/,
});
const redisKind = / \(([+-][\w-]+|Flushing old data)\)$/;

export function viewWithFacts(view: ClusterView): ClusterView {
  const { events, notes, held } = view;
  return {
    ...view,
    events: events.map(eventWithFacts),
    notes: notes.map(noteWithFacts),
    held: held.map(heldWithFacts),
  };
}

export function changeWithFacts(change: Telemetry): Telemetry {
  if (change.type === 'event') return { ...change, event: eventWithFacts(change.event) };
  if (change.type === 'held') return { ...change, held: change.held.map(heldWithFacts) };
  if (change.type !== 'traffic') return change;
  return { ...change, report: { ...change.report, notes: change.report.notes.map(noteWithFacts) } };
}

function eventWithFacts(event: ClusterEvent): ClusterEvent {
  const { reason, text } = event;
  if (reason?.type !== 'observation' || reason.kind) return event;
  const polled = polledKinds.find(([, pattern]) => pattern.test(text))?.[0];
  const kind = (polled ?? redisKind.exec(text)?.[1]) as Observation['kind'];
  const master = /no reply from the master (\w+)/.exec(text)?.[1];
  return { ...event, reason: { ...reason, ...(kind && { kind }), ...(master && { master }) } };
}

export function noteWithFacts(note: MessageNote): MessageNote {
  if (note.fields || note.isCustom) return note;
  if (note.details.startsWith('heartbeat')) return { ...note, inferred: { entryCount: 0 } };
  return /^(granted|match)/.test(note.details) ? { ...note, inferred: { success: true } } : note;
}

function heldWithFacts(held: HeldEvent): HeldEvent {
  return held.type === 'message' ? { ...held, message: noteWithFacts(held.message) } : held;
}
