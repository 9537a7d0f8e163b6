/** Tests the parts of a terminal slide that only some lessons use, on made-up clusters. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, noArmedFaults, nodeId } from '../../../src/core/control/index.ts';
import {
  type Direction,
  momentOf,
  noPast,
  pastAfter,
  slideOf,
  stepStartOf,
} from '../../../src/screens/picture/index.ts';
import { figureLines } from '../../../src/screens/tui/slide/figure.ts';
import { notesOf } from '../../../src/screens/tui/slide/notes.ts';
import { timerColumn } from '../../../src/screens/tui/slide/status.ts';
import { diskColumn, leaseColumn } from '../../../src/screens/tui/slide/subject-columns.ts';
import { titleSlideLines } from '../../../src/screens/tui/slide/title.ts';
import { type Line, paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import {
  askedWith,
  eventsOf,
  heldOf,
  nodeWith,
  requestOf,
  storeOf,
  viewOf,
} from '../picture/made-up.ts';
import { cutLink, linkOf, noteOf, sceneOf } from './panel-fixtures.ts';

const [n1, n2, n3] = [nodeId('n1'), nodeId('n2'), nodeId('n3')];
const textsOf = (lines: readonly Line[]) => lines.map((line) => paintPlain(line).trimEnd());

function slideWith(view: ClusterView, direction: Partial<Direction>) {
  return slideOf(view, {
    subject: 'stage',
    layers: [],
    pointers: [],
    moment: momentOf(view),
    start: stepStartOf(view),
    ...direction,
  });
}

function notesWith(view: ClusterView, direction: Partial<Direction>): string[] {
  const slide = slideWith(view, direction);
  return slide.rows.map((row) => textsOf(notesOf(sceneOf(view), slide, row, () => '')).join('; '));
}

function pictureWith(view: ClusterView, direction: Partial<Direction>, rows = 14): string[] {
  return textsOf(figureLines(sceneOf(view), slideWith(view, direction), { columns: 80, rows }));
}

test('a title slide has its wrapped question and a rule in the middle', () => {
  assert.deepEqual(textsOf(titleSlideLines('Who leads, and why?', { columns: 12, rows: 6 })), [
    '',
    '',
    ' Who leads,',
    '  and why?',
    ' ━━━━━━━━━━',
    '',
  ]);
});

test("a slide shows memory beside the disk, and marks what is only in a lying disk's cache or was lost from it", () => {
  const past = pastAfter(
    noPast,
    viewOf([1, 2, 3].map((number) => nodeWith(number, '1|', { term: 1, votedFor: null }))),
    () => undefined,
  );
  const disks = [n2, n3].map((node) => ({ node, type: 'lying' }) as const);
  const view = viewOf(
    [nodeWith(1, '1112|2'), nodeWith(2, '1|2'), nodeWith(3, '1|2', {}, { state: 'dead' })],
    { faults: { ...noArmedFaults, disks } },
  );
  const direction = { layers: ['disks'], past: pastAfter(past, view, () => undefined) } as const;
  assert.deepEqual(textsOf(diskColumn(slideWith(view, direction)).flat()).slice(0, 3), [
    '[1] [1] [2] (2)  |1| |1| |2| |2|',
    'commitIndex 4    term 2, vote n1',
    '',
  ]);
  const others = { ...view, nodes: view.nodes.slice(1) };
  assert.deepEqual(textsOf(diskColumn(slideWith(others, direction)).flat()), [
    '[1] (2)          |1| !2!',
    'commitIndex 1    term 1, vote -',
    '                 ! only in cache',
    '✗ erased         |1|  ✗',
    '                 term 1, vote -',
    '                 ✗ cache lost',
  ]);
  const [heading = '', first = ''] = pictureWith(view, direction);
  assert.deepEqual(
    [heading.indexOf('memory'), heading.indexOf('disk')],
    [first.indexOf('[1]'), first.indexOf('|1|')],
  );
});

test('a slide draws leases and promises to scale, with the present across them and the clock of each node', () => {
  const clock = (nowMs: number, endMs?: number) => ({
    clock: { nowMs, span: endMs ? { startMs: 5000, endMs } : null },
  });
  const at = (nowMs: number, thirdEndMs?: number) => [
    nodeWith(1, '|', { role: 'leader', ...clock(nowMs, 5500) }),
    nodeWith(2, '|', clock(nowMs, 5750)),
    nodeWith(3, '|', clock(nowMs, thirdEndMs)),
  ];
  const past = pastAfter(noPast, viewOf(at(5250, 5750)), () => undefined);
  const events = eventsOf([[1, 'n3', 'becameCandidate', { reason: { type: 'timerForced' } }]]);
  const barsAt = (nowMs: number) => {
    const { leases } = slideWith(viewOf(at(nowMs), { events }), { layers: ['leases'], past });
    return leaseColumn(leases ?? assert.fail()).map((lines) => textsOf(lines)[0]);
  };
  assert.deepEqual(barsAt(5250), [
    '███████┃█lease               clock 250',
    '▒▒▒▒▒▒▒┃▒▒▒▒▒▒no vote        clock 250',
    '·······┃·······jumped        clock 750',
  ]);
  assert.deepEqual(barsAt(5500).slice(0, 2), [
    '·········lease┃              clock 500',
    '▒▒▒▒▒▒▒▒▒▒▒▒▒▒no vote        clock 500',
  ]);
  assert.match(
    pictureWith(viewOf(at(6001)), { layers: ['leases'], past })[0] ?? '',
    /^ +0 {20}1250 ms$/,
  );
});

test('each majority is a bar beside its nodes, and a node in both is named as such', () => {
  const view = viewOf([nodeWith(1, '|1'), nodeWith(2, '|12'), nodeWith(3, '|12')], {
    events: eventsOf([[1, 'n1', 'becameLeader']]),
  });
  const holders = {
    type: 'majority',
    of: 'holders',
    index: 2,
    nodes: [],
    label: 'have it',
  } as const;
  const pointers = [{ type: 'majority', of: 'voters', nodes: [n1], label: '' }, holders] as const;
  const lines = pictureWith(view, { pointers }, 6).filter(Boolean);
  assert.deepEqual(
    lines.slice(0, 3).map((line) => line.slice(0, 10)),
    ['██    │n1│', '██ ██ [n2]', '   ██ │n3│'],
  );
  assert.deepEqual(lines.slice(3), ['n1, n2 ██', 'n2, n3: have it ██']);
  assert.deepEqual(notesWith(view, { pointers }), ['', 'in both majorities', '']);
  const supposed = [false, true].map(
    (isImpossible) =>
      ({ type: 'majority', of: 'supposition', isImpossible, nodes: [n1], label: '' }) as const,
  );
  assert.match(
    pictureWith(view, { pointers: supposed, supposition: 'n1 wins' }).join('\n'),
    /^Suppose n1 wins\n+░░ ✗✗ /,
  );
  const half = viewOf([
    nodeWith(1, '|12', { voters: [n1, n2] }),
    nodeWith(2, '|11', { voters: [n1, n2] }),
  ]);
  assert.deepEqual(slideWith(half, { pointers: [holders] }).majorities, []);
});

test('the notes beside a node say only what the lesson has revealed', () => {
  const store = { pairs: [], count: 0, sessions: [{ id: 'ann', serial: 7, reply: '1' }] };
  const asked = askedWith(
    { ...requestOf(1, 'INCR n', 'waiting'), serial: 8 },
    requestOf(2, 'GET a', 'done', '"1"'),
  );
  const held = [
    noteOf('n1', 'n3', 'AppendEntries', 'heartbeat'),
    noteOf('n1', 'n2', 'AppendEntries', 'heartbeat'),
    noteOf('n2', 'n1', 'RequestVoteReply', 'granted'),
    noteOf('n2', 'n3', 'PreVoteReply', 'refused'),
  ].map((note, at) => heldOf(at, note));
  const view = viewOf(
    [
      nodeWith(
        1,
        '12|',
        { voters: [n1, n2], learners: [n3] },
        { ...storeOf({ a: '1' }), ...asked },
      ),
      nodeWith(2, '1|', { term: 1 }, { store }),
      nodeWith(3, '1|', {}, { state: 'dead' }),
    ],
    { held },
  );
  const cases: [Partial<Direction>, string[]][] = [
    [{}, ['', '', '']],
    [{ layers: ['keys', 'client'] }, ['a = 1; client: INCR n → waiting …', '', '']],
    [{ layers: ['votes', 'lastApplied'] }, ['voted for n1; lastApplied 2', 'lastApplied 1', '']],
    [
      { layers: ['configuration'] },
      ['needs 2 of 2: n1 n2; learner n3', 'needs 2 of 3: n1 n2 ✗n3', ''],
    ],
    [
      { layers: ['sessions'], pointers: [{ type: 'client', nodes: [], label: '' }] },
      ['client: #8 INCR n → waiting …; [client] GET a → "1"', 'ann #7 saved reply 1', ''],
    ],
    [
      { layers: ['messages', 'votes'], moment: null },
      ['heartbeat to n2 n3', '✓ vote yes to n1; ✗ pre-vote no to n3', ''],
    ],
    [
      { pointers: [{ type: 'messages', kind: 'heartbeat', end: 'to', nodes: [n3], label: '' }] },
      ['heartbeat to n3', '', ''],
    ],
  ];
  for (const [direction, expected] of cases) assert.deepEqual(notesWith(view, direction), expected);
});

test('a slide names the faults of links on the smaller side of a partition, and what a snapshot holds', () => {
  const nodes = [1, 2, 3].map((number) => nodeWith(number, '12|'));
  const around = ['n1', 'n2'].flatMap((id) => [cutLink('n3', id), cutLink(id, 'n3')]);
  assert.deepEqual(
    notesWith(viewOf(nodes, { links: [...around, linkOf('n2', 'n1', { drop: 0.5 })] }), {}),
    ['', 'poor link', '✂ n3 is cut off'],
  );
  assert.deepEqual(notesWith(viewOf(nodes, { links: around.slice(0, 2) }), {}), [
    '✂ cannot reach n3',
    '',
    '✂ cannot reach n1',
  ]);
  const compacted = viewOf(
    [1, 2].map((number) => nodeWith(number, '112|', { snapshotIndex: 2, firstLogIndex: 3 })),
  );
  assert.deepEqual(notesWith(compacted, { subject: 'logs' }), ['▒ snapshot', '']);
  for (const [values, text] of [
    [{}, 'no keys'],
    [{ a: '1', b: '2' }, 'a = 1, b = 2'],
    [{ a: '1', b: '2', c: '3' }, 'a = 1, 2 more keys'],
  ] as const) {
    const past = pastAfter(noPast, viewOf([nodeWith(1, '11|')]), () => values);
    assert.equal(
      notesWith(compacted, { subject: 'logs', past })[1],
      `▒ snapshot: ${text}; last index 2, term 1`,
    );
  }
});

test('only running followers have a timer, and it has a number only if they hear no leader', () => {
  const view = viewOf(
    [
      nodeWith(1, '|', { role: 'leader' }),
      nodeWith(2, '|'),
      nodeWith(3, '|'),
      nodeWith(4, '|', {}, { state: 'dead' }),
    ],
    { links: [cutLink('n1', 'n3')] },
  );
  const timers = timerColumn(slideWith(view, { layers: ['timers'] })).map((lines) =>
    textsOf(lines).join().match(/\w+/g)?.join(' '),
  );
  assert.deepEqual(timers, [undefined, 'timer', 'timer 260 ms', undefined]);
  assert.match(pictureWith(view, { layers: ['timers'] }).join('\n'), /n3.*timer/);
});

test("a label goes beside the lowest node that has its entry, under the entry if that is the last node's, and else below", () => {
  const view = viewOf([nodeWith(1, '|11'), nodeWith(2, '|11'), nodeWith(3, '|1')]);
  const about = { nodes: [n1, n2, n3], label: 'here' };
  const lineOf = (pointer: Direction['pointers'][number]) =>
    pictureWith(view, { subject: 'logs', pointers: [pointer] }).find((line) =>
      line.includes('here'),
    ) ?? '';
  assert.match(lineOf({ ...about, type: 'entries', from: 2, to: 2 }), /n2.*◀ here$/);
  assert.match(lineOf({ ...about, type: 'entries', from: 1, to: 1 }), /^ +↑ here$/);
  assert.match(lineOf({ ...about, type: 'last entry', nodes: [n3] }), /n3.*◀ here$/);
  assert.match(lineOf({ ...about, type: 'nodes' }), /^ +here$/);
});

test('each follower shows the entry that it is asked to compare, and a verdict only once it has replied to that request', () => {
  const notes = [0, 2, 3].flatMap((prevLogIndex, at) => [
    {
      ...noteOf('n1', `n${at + 2}`, 'AppendEntries', ''),
      fields: { prevLogIndex, prevLogTerm: Math.sign(prevLogIndex) },
    },
    {
      ...noteOf(`n${at + 2}`, 'n1', 'AppendEntriesReply', ''),
      fields: { success: prevLogIndex !== 2 },
    },
  ]);
  const view = viewOf(
    [nodeWith(1, '|111', { role: 'leader' }), ...[2, 3, 4].map((number) => nodeWith(number, '|1'))],
    { notes },
  );
  const pointers = [{ type: 'check', nodes: view.nodes.map(({ id }) => id), label: '' }] as const;
  assert.deepEqual(notesWith(view, { subject: 'logs', pointers }), [
    'AppendEntries',
    'prevLogIndex 0 prevLogTerm 0; ✓ accepts; no entry comes before',
    'prevLogIndex 2 prevLogTerm 1; ✗ rejects; it has no entry 2',
    'prevLogIndex 3 prevLogTerm 1',
  ]);
  assert.deepEqual(notesWith(view, { pointers }), [
    'AppendEntries',
    '✓ accepts',
    '✗ rejects; it has no entry 2',
    '',
  ]);
  assert.deepEqual(
    notesWith({ ...view, notes: notes.map((note) => ({ ...note, isLost: true })) }, { pointers }),
    ['', '', '', ''],
  );
});

test("a voter says whom it has voted for already, and a lost answer is missing from the candidate's tally", () => {
  const events = eventsOf(
    ['n2', 'n3'].map((id) => [
      1,
      id,
      'voteRefused',
      { candidate: 'n1', reason: { type: 'votedAlready', votedFor: 'n2' } },
    ]),
  );
  const view = viewOf(
    [1, 2, 3].map((number) => nodeWith(number, '|1')),
    { events, notes: [noteOf('n3', 'n1', 'RequestVoteReply', '', true)] },
  );
  assert.deepEqual(notesWith(view, { pointers: [{ type: 'vote', nodes: [n1, n3], label: '' }] }), [
    'RequestVote; votes ● ✗ ○',
    '✗ votes no; it voted for itself',
    '✗ votes no; it voted for n2',
  ]);
});
