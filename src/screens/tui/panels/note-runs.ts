/** For the messages panel, collapses repeats of a Raft message, such as a heartbeat, into one counted item. */

import type { MessageNote } from '../../../core/control/index.ts';

/** A Raft message, and how many times in a row it was sent from one node to another. */
export interface NoteRun {
  readonly note: MessageNote;
  readonly count: number;
}

/**
 * Collapses repeated Raft messages, so that heartbeats do not push new ones off the screen. A repeat equals the
 * previous message with the same sender, receiver and type. Groups are in order of first occurrence, except that those
 * already repeating at the start of `notes` are sorted by link, because their true order is unknown.
 */
export function noteRuns(notes: readonly MessageNote[]): NoteRun[] {
  const runs: { note: MessageNote; count: number }[] = [];
  const latest = new Map<string, { note: MessageNote; count: number }>();
  for (const note of notes) {
    const link = linkOf(note);
    const run = latest.get(link);
    if (run && isSame(run.note, note)) {
      run.count += 1;
      continue;
    }
    const next = { note, count: 1 };
    runs.push(next);
    latest.set(link, next);
  }
  const singleAt = runs.findIndex(({ count }) => count === 1);
  const oldest = singleAt < 0 ? runs.length : singleAt;
  return [...runs.slice(0, oldest).sort(byLink), ...runs.slice(oldest)];
}

function linkOf({ from, to, type, isLost }: MessageNote): string {
  return `${from} ${to} ${type} ${isLost}`;
}

function isSame(a: MessageNote, b: MessageNote): boolean {
  return a.term === b.term && a.details === b.details;
}

function byLink(a: NoteRun, b: NoteRun): number {
  return linkOf(a.note) < linkOf(b.note) ? -1 : 1;
}
