/** Tests what a slide claims about made-up clusters, in states that a short lesson does not reach. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, noArmedFaults, nodeId } from '../../../src/core/control/index.ts';
import type { Term } from '../../../src/core/raft/index.ts';
import {
  type Direction,
  momentOf,
  noPast,
  pastAfter,
  slideOf,
  stepStartOf,
} from '../../../src/screens/picture/index.ts';
import { droppedHistory } from '../../core/control/example-history.ts';
import { cutLink, noteOf } from '../tui/panel-fixtures.ts';
import { eventsOf, type Happening, heldOf, nodeWith, viewOf } from './made-up.ts';

const [n1, n2, n3] = [nodeId('n1'), nodeId('n2'), nodeId('n3')];
const nodesWith = (...logs: string[]) => logs.map((log, at) => nodeWith(at + 1, log));

/** Returns the still slide of a step that has led from `before` to `view`. */
function slideAfter(before: ClusterView, view: ClusterView, direction: Partial<Direction> = {}) {
  const past = pastAfter(noPast, before, () => undefined);
  return slideOf(view, {
    subject: 'stage',
    layers: [],
    pointers: [],
    moment: momentOf(view),
    start: stepStartOf(before),
    past,
    ...direction,
  });
}

const pointingAt = (view: ClusterView, ...pointers: Direction['pointers']) =>
  slideAfter(view, view, { pointers });

test('a pointer highlights only its own nodes, entries or messages, and dims the rest', () => {
  const held = [
    noteOf('n1', 'n2', 'AppendEntries', 'heartbeat'),
    noteOf('n1', 'n3', 'RequestVote', ''),
  ];
  const view = viewOf(nodesWith('|111', '|11', '|1'), {
    held: held.map((note, at) => heldOf(at, note)),
  });
  const signs = { pointed: '#', plain: 'o', dimmed: '.' };
  // Each row has a sign for its node, and one for each entry.
  for (const [pointer, picture, owner] of [
    [{ type: 'nodes', nodes: [n2] }, '.:... #:ooo .:...', n2],
    [{ type: 'nodes', nodes: [n1, n2, n3] }, 'o:ooo o:ooo o:ooo', null],
    [{ type: 'last entry', nodes: [n1, n3] }, 'o:..# .:... o:#..', null],
    [{ type: 'entries', from: 2, to: 3, nodes: [n2, n3] }, '.:... o:.#. .:...', n2],
    [{ type: 'messages', kind: 'heartbeat', end: 'from', nodes: [n1] }, 'o:ooo o:ooo .:...', n1],
    [{ type: 'client', nodes: [] }, 'o:ooo o:ooo o:ooo', null],
  ] as const) {
    const { rows, labels } = pointingAt(view, { ...pointer, label: 'here' });
    const drawn = rows.map(
      ({ emphasis, cells }) =>
        `${signs[emphasis]}:${cells.map((cell) => signs[cell.emphasis]).join('')}`,
    );
    assert.deepEqual([drawn.join(' '), labels.map(({ node }) => node)], [picture, [owner]]);
  }
});

test('a majority on a slide needs voters or a won election, and a single one has no shared node', () => {
  const holders = { type: 'majority', of: 'holders', index: 1, nodes: [], label: '' } as const;
  // n4 is no voter.
  const minority = viewOf(nodesWith('|1', '|', '|', '|1'));
  assert.deepEqual(
    pointingAt(minority, holders, { type: 'majority', of: 'voters', nodes: [n1], label: '' })
      .majorities,
    [],
  );
  const { majorities, rows } = pointingAt(viewOf(nodesWith('|1', '|2', '|2', '|2')), holders);
  assert.deepEqual(majorities, [{ nodes: [n2, n3], term: 2, label: '' }]);
  assert.ok(rows.every(({ isShared }) => !isShared));
});

test('a follower accepts an entry that its snapshot covers, and a reply of another term is no verdict', () => {
  const nodes = [
    nodeWith(1, '111|', { role: 'leader' }),
    nodeWith(2, '111|', { firstLogIndex: 3 }),
  ];
  for (const [prevLogIndex, term, reason] of [
    [2, 4, 'its snapshot covers entry 2'],
    [3, 4, 'its entry 3 has term 1'],
    [3, 3, undefined],
  ] as const) {
    const notes = [
      {
        ...noteOf('n1', 'n2', 'AppendEntries', ''),
        term: 4 as Term,
        fields: { prevLogIndex, prevLogTerm: 1 },
      },
      {
        ...noteOf('n2', 'n1', 'AppendEntriesReply', ''),
        term: term as Term,
        fields: { success: true },
      },
    ];
    const { comparisons } = pointingAt(viewOf(nodes, { notes }), {
      type: 'check',
      nodes: [n2],
      label: '',
    });
    assert.deepEqual(
      comparisons.map(({ verdict }) => verdict?.reason),
      [reason],
    );
  }
});

test("a voter's reason compares the last terms before the lengths, and belongs to this candidate and term", () => {
  const ends = (type: string, lastLogIndex: number, lastLogTerm: number) => ({
    type,
    lastLogIndex,
    lastLogTerm,
    candidateLastLogIndex: 5,
    candidateLastLogTerm: 1,
  });
  for (const [type, reason, text] of [
    ['voteRefused', ends('logBehind', 4, 2), 'own last term 2 > 1'],
    ['votedFor', ends('logUpToDate', 4, 1), 'own log is shorter'],
    ['votedFor', ends('logUpToDate', 5, 1), 'same last entry'],
    ['voteRefused', { type: 'staleTerm', currentTerm: 7 }, 'it is in term 7'],
  ] as const) {
    const events = eventsOf([
      [1, 'n2', 'voteRefused', { candidate: n1, term: 1 }],
      [2, 'n2', 'voteRefused', { candidate: n3 }],
      [3, 'n2', type, { candidate: n1, reason }],
    ]);
    const view = viewOf(nodesWith('|', '|', '|'), { events });
    const { comparisons } = pointingAt(view, { type: 'vote', nodes: [n1], label: '' });
    assert.deepEqual(
      comparisons.map(({ verdict }) => verdict?.reason),
      [text],
    );
  }
});

test('a cut in one direction is shown at its sender, even if the receiver has more cuts', () => {
  const links = [cutLink('n1', 'n2'), cutLink('n2', 'n4'), cutLink('n2', 'n3')];
  const view = viewOf(nodesWith('|', '|', '|', '|'), { links });
  const { rows } = slideAfter(view, view, { layers: ['configuration'] });
  assert.deepEqual(
    rows.map(({ faults }) => faults),
    ['✂ cannot reach n2', '✂ cannot reach n3 n4', '', ''],
  );
  assert.deepEqual(
    rows[1]?.configuration?.voters.map(({ isReachable }) => isReachable),
    [true, true, false],
  );
});

test('a node that has not reported has an empty row, and a removed node keeps its row only among the logs', () => {
  const before = viewOf(nodesWith('1|', '1|'));
  const view = viewOf([nodeWith(2, '|', {}, { state: 'starting', report: null })]);
  for (const start of [before, view]) {
    const row = slideAfter(start, view, { layers: ['configuration', 'disks'] }).rows.at(-1);
    assert.deepEqual([row?.configuration, row?.stored, row?.deleted], [null, null, []]);
  }
  const idsOn = (subject: Direction['subject']) =>
    slideAfter(before, view, { subject }).rows.map(({ node }) => node.id);
  assert.deepEqual([idsOn('logs'), idsOn('stage')], [[n1, n2], [n2]]);
});

test('only a lying disk lags behind its node, and it never shows more entries than the log has', () => {
  const before = viewOf(nodesWith('|11', '|11', '|11'));
  const disks = [n2, n3].map((node) => ({ node, type: 'lying' }) as const);
  const view = viewOf(nodesWith('|111', '|111', '|1'), { faults: { ...noArmedFaults, disks } });
  const { rows } = slideAfter(before, view, { layers: ['disks'] });
  assert.deepEqual(
    rows.map(({ stored }) => stored?.lastLogIndex),
    [3, 2, 1],
  );
});

test('an entry counts as deleted only if this node held it and dropped it during the step', () => {
  const history = droppedHistory(3, 'SET a 1', '2026-01-02T03:04:05.000Z');
  const entry = history.entries[0] ?? assert.fail();
  const earlier: Happening = [1, 'n1', 'truncated', { from: 1, to: 9 }];
  const before = viewOf(nodesWith('|1'), { events: eventsOf([earlier]) });
  // Each of these truncations drops entries of the terms 1 and 2.
  const events = eventsOf([
    earlier,
    [2, 'n1', 'truncated', { from: 2, to: 3 }],
    [3, 'n2', 'truncated', { from: 1, to: 9 }],
  ]);
  for (const [index, term, holder, isDeleted] of [
    [3, 2, n1, true],
    [4, 2, n1, false],
    [3, 3, n1, false],
    [3, 2, n2, false],
  ] as const) {
    const dropped = [{ ...history, index, entries: [{ ...entry, term, heldBy: [holder] }] }];
    const [row] = slideAfter(before, viewOf(nodesWith('|14'), { events, dropped })).rows;
    assert.deepEqual(row?.deleted, isDeleted ? [{ index, term }] : []);
  }
});

test('entries that leave memory or return to it are not deleted, but those that a disk loses are', () => {
  const whole = viewOf(nodesWith('112|'));
  const compacted = viewOf([nodeWith(1, '112|', { firstLogIndex: 3 })]);
  assert.deepEqual(slideAfter(whole, compacted).rows[0]?.deleted, []);
  assert.deepEqual(slideAfter(compacted, whole).rows[0]?.deleted, []);
  assert.deepEqual(
    slideAfter(whole, viewOf(nodesWith('|'))).rows[0]?.deleted.map(({ term }) => term),
    [1, 1, 2],
  );
});

/** n1 has a lease and n2 a promise, both from 5000 to 5500 ms. Later, neither reports its span. */
function leaseLineAt(nowMs: number, ...happenings: Happening[]) {
  const clock = { nowMs: 5100, span: { startMs: 5000, endMs: 5500 } };
  const before = viewOf([nodeWith(1, '|', { role: 'leader', clock }), nodeWith(2, '|', { clock })]);
  const nodes = [1, 2].map((number) => nodeWith(number, '|', { clock: { nowMs, span: null } }));
  const view = viewOf(nodes, { events: eventsOf(happenings) });
  return slideAfter(before, view, { layers: ['leases'] }).leases ?? assert.fail();
}

test('the line of leases begins with the first span, grows once and then scrolls, and a lease ends with its leadership', () => {
  for (const [nowMs, present, spans] of [
    [4999, '0 of 1000', []],
    [5000, '0 of 1000', ['promise 0-500']],
    [5200, '200 of 1000', ['lease 0-200', 'promise 0-500']],
    [6000, '1000 of 1000', ['lease 0-500', 'promise 0-500']],
    [6001, '1001 of 1250', ['lease 0-500', 'promise 0-500']],
    [6749, '1250 of 1250', ['lease 0-1', 'promise 0-1']],
    [6750, '1250 of 1250', []],
  ] as const) {
    const line = leaseLineAt(nowMs);
    const drawn = line.rows
      .flatMap((row) => row.spans)
      .map(({ kind, startMs, endMs }) => `${kind} ${startMs}-${endMs}`);
    assert.deepEqual([`${line.nowMs} of ${line.lengthMs}`, drawn], [present, spans]);
  }
});

test("a node's clock jumps to the end of its promise only if its own latest timeout was forced", () => {
  const forced = (id: string): Happening => [
    1,
    id,
    'becamePreCandidate',
    { reason: { type: 'timerForced' } },
  ];
  const clockAfter = (...happenings: Happening[]) =>
    leaseLineAt(5100, ...happenings).rows[1]?.clockMs;
  assert.equal(clockAfter(forced('n2'), [2, 'n2', 'becameCandidate']), 500);
  assert.equal(clockAfter(forced('n2'), [2, 'n2', 'becamePreCandidate']), 100);
  assert.equal(clockAfter(forced('n1')), 100);
  const viewWith = (span: object | null) =>
    viewOf([nodeWith(2, '|', { clock: { nowMs: 600, span } })], {
      events: eventsOf([forced('n2')]),
    });
  const { leases } = slideAfter(viewWith({ startMs: 0, endMs: 500 }), viewWith(null), {
    layers: ['leases'],
  });
  assert.equal(leases?.rows[0]?.clockMs, 600, 'it never jumps back');
});

test("a slide has no labels while its step plays, and a dead node's timer does not count down", () => {
  const view = viewOf([nodeWith(1, '|'), nodeWith(2, '|', {}, { state: 'dead' })]);
  const pointers = [{ type: 'client', nodes: [], label: 'here' }] as const;
  const { labels, isClientPointed, rows } = slideAfter(view, view, {
    pointers,
    layers: ['timers'],
    moment: null,
  });
  assert.deepEqual([labels, isClientPointed], [[], true]);
  assert.deepEqual(
    rows.map(({ countsDown }) => countsDown),
    [true, false],
  );
});

test('a slide leaves out messages that the lesson has not revealed, and the cut links of a dead node', () => {
  const view = viewOf([nodeWith(1, '|'), nodeWith(2, '|', {}, { state: 'dead' })], {
    held: [heldOf(1, noteOf('n1', 'n2', 'RequestVote', ''))],
    links: [cutLink('n2', 'n1')],
  });
  const { messages, rows } = slideAfter(view, view, { moment: null });
  assert.deepEqual([messages, rows[1]?.faults], [[], '']);
});
