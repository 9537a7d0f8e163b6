import assert from 'node:assert/strict';
import { test } from 'node:test';
import { messagesPanel } from '../../../src/screens/tui/panels/messages-panel.ts';
import { noteRuns } from '../../../src/screens/tui/panels/note-runs.ts';
import { healthy } from './fixtures.ts';
import {
  checkPanelGolden,
  cutLink,
  linesOf,
  noteOf,
  rateOf,
  sceneOf,
  textOf,
  timerOf,
} from './panel-fixtures.ts';

const append = noteOf('n1', 'n2', 'AppendEntries', 'prev 12 (term 3), 2 entries, commit 11');
const notes = [
  noteOf('n3', 'n2', 'PreVote', 'last 12 (term 3)'),
  noteOf('n2', 'n3', 'PreVoteReply', 'granted'),
  append,
  { ...append, to: append.from, from: append.to, isLost: true },
  noteOf('n2', 'n1', 'AppendEntriesReply', 'match 14'),
  noteOf('n2', 'n1', 'InstallSnapshotReply', 'next is chunk 3 of the snapshot at 1000'),
];

const beat = (to: string) =>
  noteOf('n1', to, 'AppendEntries', 'heartbeat, prev 14 (term 4), commit 14');
const answer = (from: string) => noteOf(from, 'n1', 'AppendEntriesReply', 'match 14');
const round = [beat('n2'), beat('n3'), answer('n2'), answer('n3')];
const rounds = Array.from({ length: 40 }, () => round).flat();

test('messages are shown one by one, the newest at the bottom', () => {
  const scene = sceneOf({ ...healthy(), notes, rates: [rateOf('n1', 'n2', 3)] });
  checkPanelGolden('messages-few', messagesPanel, scene, 9);
});

test('under heavy traffic, repeated heartbeats are collapsed into a count, while other messages are listed individually', () => {
  const view = { ...healthy(), notes: [...rounds, ...notes], rates: [rateOf('n1', 'n2', 840)] };
  checkPanelGolden('messages-many', messagesPanel, sceneOf(view), 14);
});

test("while the cluster's clock is paused, the messages panel lists undelivered Raft messages and upcoming timeouts first", () => {
  const held = [
    { type: 'message' as const, node: append.to, number: 7, message: append },
    timerOf('n1', 120),
    timerOf('n3', 1300),
  ];
  const scene = sceneOf({ ...healthy(), speed: 0, notes, held }, { focus: 'messages' });
  checkPanelGolden('messages-held', messagesPanel, scene, 12);
});

test("the messages panel calls a leader's timer its heartbeat, or perhaps a message on its slow link", () => {
  const held = [timerOf('n1', 50), timerOf('n2', 200)];
  const shown = (delayMs: number) => {
    const links = [{ ...cutLink('n1', 'n2'), cut: false, drop: 0.1, delayMs }];
    const scene = sceneOf({ ...healthy(), speed: 0, held, links });
    return textOf(linesOf(messagesPanel, scene, 80, 9));
  };
  assert.match(shown(0), /n1 {2}heartbeat is due in 50 ms\n +n2 {2}timer expires in 200 ms/);
  assert.match(shown(30), /n1 {2}heartbeat or delayed message is due in 50 ms/);
});

test('the messages panel ends its list of upcoming Raft timeouts with "and N more" when they do not all fit', () => {
  const held = Array.from({ length: 20 }, (_, at) => timerOf('n2', at));
  const lines = textOf(
    linesOf(messagesPanel, sceneOf({ ...healthy(), speed: 0, held }), 80, 6),
  ).split('\n');
  assert.deepEqual(lines.slice(1), [
    'time is stopped: n runs the first of these',
    '  next  n2  timer expires in 0 ms',
    '        n2  timer expires in 1 ms',
    '        n2  timer expires in 2 ms',
    '        and 17 more',
  ]);
});

test('with room for only one upcoming Raft timeout, the messages panel shows the earliest instead of "and N more"', () => {
  const held = Array.from({ length: 9 }, (_, at) => timerOf('n2', at));
  const lines = textOf(
    linesOf(messagesPanel, sceneOf({ ...healthy(), speed: 0, held }), 80, 3),
  ).split('\n');
  assert.deepEqual(lines.slice(1), [
    'time is stopped: n runs the first of 9',
    '  next  n2  timer expires in 0 ms',
  ]);
});

test('when time is stopped with no pending message or timer, the messages panel says "nothing is held"', () => {
  const lines = textOf(linesOf(messagesPanel, sceneOf({ ...healthy(), speed: 0 }), 80, 9));
  assert.match(lines, /time is stopped: nothing is held/);
});

test('scrolling back shows older messages, and the heading says how far', () => {
  const scene = sceneOf({ ...healthy(), notes }, { scroll: { messages: 2 } });
  const lines = textOf(linesOf(messagesPanel, scene, 120, 3)).split('\n');
  assert.match(lines[0] ?? '', /^Messages, 2 messages back ─ 0 per second/);
  assert.match(lines[1] ?? '', /AppendEntries .* 2 entries/);
  assert.match(lines[2] ?? '', /✂ lost/);
});

test('control characters in message details do not corrupt the screen', () => {
  const evil = noteOf('n1', 'n2', 'AppendEntries', 'a\n\x1b[2Jb');
  const lines = textOf(linesOf(messagesPanel, sceneOf({ ...healthy(), notes: [evil] }), 80, 3));
  assert.match(lines, /term 4 {2}a \[2Jb$/);
});

test('the messages panel collapses repeated messages between two nodes into one line with a count', () => {
  const runs = noteRuns([beat('n3'), beat('n2'), ...round, append, beat('n2'), ...round]);
  const summary = runs.map(({ note, count }) => [
    note.from,
    note.to,
    note.details.slice(0, 9),
    count,
  ]);
  assert.deepEqual(summary, [
    ['n1', 'n2', 'heartbeat', 2],
    ['n1', 'n3', 'heartbeat', 3],
    ['n2', 'n1', 'match 14', 2],
    ['n3', 'n1', 'match 14', 2],
    ['n1', 'n2', 'prev 12 (', 1],
    ['n1', 'n2', 'heartbeat', 2],
  ]);
});

test('the messages panel does not reorder its heartbeat summary rows as new heartbeats arrive', () => {
  const kept = [0, 1, 2, 3].map((at) => noteRuns(rounds.slice(at, at + 80)));
  for (const runs of kept) assert.deepEqual(runs, kept[0]);
});
