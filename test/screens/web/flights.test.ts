/** Tests which of the messages that change nothing are animated, and when. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MessageNote } from '../../../src/core/control/index.ts';
import type { Term } from '../../../src/core/raft/index.ts';
import { carriedCells } from '../../../src/screens/web/page/stage/carried-cells.ts';
import {
  flightsFor,
  isLeftToTransitions,
  newNotes,
} from '../../../src/screens/web/page/stage/flights.ts';
import { noteOf } from '../tui/panel-fixtures.ts';

const beat = noteOf('n1', 'n2', 'AppendEntries', 'heartbeat');
const otherBeat = noteOf('n1', 'n3', 'AppendEntries', 'heartbeat');
const entries = noteOf('n1', 'n2', 'AppendEntries', '1 entry');
const ack = noteOf('n2', 'n1', 'AppendEntriesReply', 'match 3');
const rejection = noteOf('n2', 'n1', 'AppendEntriesReply', 'rejected');
const preVote = noteOf('n1', 'n2', 'PreVote', '');

test('a message is skipped while a similar one is animated, and a reply waits until its request has arrived', () => {
  // The first message flies from 1000 ms to 1500 ms.
  const cases: [
    first: MessageNote,
    next: MessageNote,
    nowMs: number,
    speed: number,
    startMs?: number,
  ][] = [
    [beat, beat, 2049, 1],
    [beat, beat, 2050, 1, 2050],
    [beat, beat, 1499, 0.25],
    [beat, beat, 1500, 0.25, 1500],
    [beat, otherBeat, 1120, 1, 1120],
    [beat, otherBeat, 1121, 1],
    [beat, { ...beat, term: 5 as Term }, 1200, 1, 1200],
    [beat, noteOf('n3', 'n2', 'AppendEntries', 'heartbeat'), 1200, 1, 1200],
    [beat, entries, 1200, 1, 1200],
    [entries, entries, 1000, 1],
    [entries, entries, 1500, 1, 1500],
    [entries, preVote, 1200, 1, 1200],
    [beat, ack, 1200, 0.25, 1500],
    [beat, ack, 1200, 0.5],
    [otherBeat, ack, 1200, 0.25],
    [entries, ack, 1499, 1, 1500],
    [entries, ack, 1500, 1],
    [preVote, ack, 1200, 1],
    [ack, rejection, 1200, 1, 1200],
    [rejection, rejection, 1379, 1],
    [rejection, rejection, 1380, 1, 1380],
  ];
  assert.deepEqual(
    cases.map(
      ([note, next, nowMs, speed]) =>
        flightsFor([{ note, startMs: 1000, endMs: 1500 }], [next], nowMs, speed)[0]?.startMs,
    ),
    cases.map((one) => one[4]),
  );
});

test('entries take the place of a heartbeat that was sent with them, and fly longer in slow motion', () => {
  for (const [speed, ms] of [
    [2, 550],
    [0.5, 725],
  ] as const)
    assert.deepEqual(flightsFor([], [ack, beat, entries], 0, speed), [
      { note: entries, startMs: 0, endMs: ms },
      { note: ack, startMs: ms, endMs: 2 * ms },
    ]);
});

test('only new messages are animated, and not those that a write or an election shows anyway', () => {
  assert.deepEqual(
    [[], [beat], [entries]].map((before) => newNotes(before, [beat, ack])),
    [[beat, ack], [ack], null],
  );
  const vote = noteOf('n1', 'n2', 'RequestVote', '');
  const notes = [beat, ack, { ...entries, isLost: true }, entries, rejection, vote, preVote];
  assert.deepEqual(
    notes.filter((note) => isLeftToTransitions(note, 0.05)),
    notes.slice(3),
  );
  assert.equal(isLeftToTransitions(preVote, 0.02), false);
});

test("a message is drawn with its first three entries, which are committed up to the leader's commit index", () => {
  assert.deepEqual(
    carriedCells({
      ...entries,
      fields: { prevLogIndex: 4, entryTerms: [1, 2, 3, 3], leaderCommit: 6 },
    }),
    [
      { index: 5, term: 1, isCommitted: true },
      { index: 6, term: 2, isCommitted: true },
      { index: 7, term: 3, isCommitted: false },
    ],
  );
});
