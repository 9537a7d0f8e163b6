/** Tests the exact words and bars of the terminal UI's single lines, in the states that no golden file shows. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nodeId } from '../../../src/core/control/index.ts';
import { noWrites } from '../../../src/screens/picture/index.ts';
import { requestLine } from '../../../src/screens/tui/bars/request-line.ts';
import { statusLines } from '../../../src/screens/tui/bars/status-line.ts';
import { titleLines } from '../../../src/screens/tui/bars/title-line.ts';
import { pairSpans } from '../../../src/screens/tui/panels/keys-panel.ts';
import { faultLine } from '../../../src/screens/tui/panels/node-faults.ts';
import { timelinePanel } from '../../../src/screens/tui/panels/timeline-panel.ts';
import type { Prompt } from '../../../src/screens/tui/scene.ts';
import { paintPlain } from '../../../src/screens/tui/terminal/paint.ts';
import { askedWith, heldOf, requestOf, storeOf } from '../picture/made-up.ts';
import { change, healthy, makeNode } from './fixtures.ts';
import { cutLink, linkOf, noteOf, sceneOf, textOf } from './panel-fixtures.ts';

test('a prompt shows where its text will go, the groups that a partition would make, and the keys that quitting would lose', () => {
  const typing = (type: 'command' | 'partition', text: string) => ({
    type,
    text,
    cursor: text.length,
    draft: '',
    historyOffset: 0,
  });
  const cases: [Prompt, string][] = [
    [typing('command', '>kill'), 'n1> kill_'],
    [typing('command', 'n2> get a'), ':n2> get a_'],
    [typing('command', 'kill lea'), 'leto-cluster kill lea_ leader'],
    [typing('partition', ''), 'groups: _  for example 12 345'],
    [typing('partition', '2'), 'groups: 2_  n2 | n1,n3'],
    [typing('partition', '12 3'), 'groups: 12 3_  n1,n2 | n3'],
    [{ type: 'quit' }, 'stop the cluster? its data is temporary: 41 keys will be lost (y/N) _'],
    [
      { type: 'linkFault', node: nodeId('n1'), peer: nodeId('n2'), options: ['ok', 'slow'], at: 1 },
      'the link n1 to n2:  1 ok  [2 slow]',
    ],
  ];
  for (const [prompt, text] of cases)
    assert.equal(
      textOf(statusLines(sceneOf(healthy(), { prompt, writes: { ...noWrites, keys: 1 } }), 80)),
      text,
    );
});

test("the client's line adds an older request that waits, and then the messages in flight, as far as they fit", () => {
  const held = ['n3', 'n2'].map((from, at) =>
    heldOf(at, noteOf(from, 'n1', 'AppendEntriesReply', 'match 2')),
  );
  const view = change(
    { ...healthy(), held },
    'n1',
    askedWith(requestOf(2, 'GET a', 'refused', 'no'), requestOf(1, 'SET a 1', 'waiting')),
  );
  const both = 'client  n1> SET a 1 → waiting …  n1> GET a → no';
  const lineWith = (spare: number) => requestLine(sceneOf(view), both.length + spare);
  assert.deepEqual([0, 14, 15].map(lineWith).map(paintPlain), [
    both,
    both,
    `${both}   n2,n3→n1 ack`,
  ]);
  assert.match(paintPlain(lineWith(-1)), /^client {2}n1> GET a → no +n2,n3→n1 ack$/);
  assert.equal(lineWith(0).at(-1)?.tone, 'alert');
  const transcript = [
    { number: 1, command: 'n2> get b', reply: [], isFailure: false, isWaiting: true },
  ];
  assert.equal(
    paintPlain(requestLine(sceneOf({ ...healthy(), supports: [] }, { transcript }), 80)),
    'client  n2> get b → waiting …',
  );
});

test("a node's faults are named more briefly as the room shrinks", () => {
  const links = [
    cutLink('n1', 'n2'),
    cutLink('n2', 'n1'),
    cutLink('n3', 'n1'),
    linkOf('n4', 'n1', { drop: 0.1 }),
    linkOf('n1', 'n5', { jitterMs: 5 }),
  ];
  for (const text of [
    '✂ cut from n2, ✂ n3→n1, lossy to n4, slow to n5',
    '✂ n2, ✂ n3→n1, lossy n4, slow n5',
    '✂ cut, ✂ n3→n1, lossy, slow',
  ])
    assert.equal(paintPlain(faultLine({ ...healthy(5), links }, makeNode(1), text.length)), text);
});

test("a node's keys are sorted, and those that it has not reported are counted", () => {
  const nodes = [storeOf({ b: '2', a: '1' }, 5), storeOf({}), { state: 'dead' } as const, {}];
  assert.deepEqual(
    nodes.map((one) => paintPlain(pairSpans(makeNode(1, one)))),
    ['a = 1  b = 2  and 3 more', 'no keys', 'its memory is gone', ''],
  );
});

test('a violated guarantee is wrapped below the title, across the whole width', () => {
  const view = { ...healthy(), faults: { ...healthy().faults, harm: `${'x'.repeat(77)} y` } };
  assert.deepEqual(titleLines(sceneOf(view), 80).slice(1).map(paintPlain), [
    ` ${'x'.repeat(77)}  `,
    ' y'.padEnd(80),
  ]);
});

test('the bars of the rate of writes are to scale across their rows, and the highest stops short of the top', () => {
  const runs = [
    { columns: 1, leader: null },
    { columns: 5, leader: { id: 'n1', term: 2 } },
  ];
  const timeline = { spanMs: 20_000, runs, rates: [0, null, 1, 16, 24, 32], perSecond: 32 };
  assert.deepEqual(
    timelinePanel.draw({ ...sceneOf(healthy()), timeline }, 13, 3).lines.map(paintPlain),
    ['leader ░ n1 ━', '           ▃▆', 'writes _ ▁▇██'],
  );
});
