/** Tests which buttons and keys the page offers in each state of a cluster. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, noArmedFaults, nodeId } from '../../../src/core/control/index.ts';
import {
  nodeButtons,
  quickButtons,
  rareButtons,
} from '../../../src/screens/web/page/input/buttons.ts';
import { decideKey, decideSuggestion } from '../../../src/screens/web/page/input/decide-key.ts';
import { nodeWith, viewOf } from '../picture/made-up.ts';
import { change, deadLeader, healthy, makeReport } from '../tui/fixtures.ts';
import { cutLink } from '../tui/panel-fixtures.ts';

const paused = change(healthy(), 'n2', { state: 'paused' });
const learning = change(healthy(), 'n2', { report: makeReport({ role: 'learner' }) });
const isolated = {
  ...healthy(),
  links: ['n1', 'n3'].flatMap((id) => [cutLink('n2', id), cutLink(id, 'n2')]),
};

test('a button for the whole cluster is usable only while it would do something', () => {
  const cases: [ClusterView, string][] = [
    [healthy(1), 'Kill leader,Add node'],
    [healthy(2), 'Kill leader,Partition,Minority write,Add node'],
    [healthy(8), 'Kill leader,Partition,Minority write,Split vote,Add node'],
    [healthy(9), 'Kill leader,Partition,Minority write,Split vote'],
    [deadLeader(), 'Partition,Split vote,Restart all,Undo'],
    [paused, 'Kill leader,Partition,Minority write,Add node,Undo'],
    [learning, 'Kill leader,Partition,Minority write,Add node'],
    [isolated, 'Kill leader,Heal,Split vote,Add node,Undo'],
    [
      { ...healthy(), faults: { ...noArmedFaults, alignArmed: true } },
      'Kill leader,Partition,Minority write,Add node,Undo',
    ],
    [
      {
        ...healthy(),
        supports: ['undo'],
        faults: { ...noArmedFaults, disks: [{ node: nodeId('n1'), type: 'full' }] },
      },
      'Undo',
    ],
  ];
  for (const [view, expected] of cases) {
    const usable = [...quickButtons(view), ...rareButtons(view)].filter(
      ({ obstacle }) => obstacle === null,
    );
    assert.equal(usable.map(({ label }) => label).join(), expected);
  }
});

test('the Partition button cuts the leader off with the largest minority of its neighbours', () => {
  for (const [length, leader, minority] of [
    [2, 2, ['n2']],
    [4, 2, ['n2']],
    [5, 5, ['n5', 'n1']],
    [7, 0, ['n1', 'n2', 'n3']],
  ] as const) {
    const view = viewOf(
      Array.from({ length }, (_, at) =>
        nodeWith(at + 1, '|', at + 1 === leader ? { role: 'leader' } : {}),
      ),
    );
    assert.deepEqual(quickButtons(view)[1]?.own?.intent, { type: 'partition', groups: [minority] });
    assert.deepEqual(quickButtons({ ...view, supports: ['isolate'] })[0]?.own?.intent, {
      type: 'isolate',
      target: minority[0],
    });
  }
});

test("a node's buttons fit its role and state", () => {
  const cases: [ClusterView, number, string][] = [
    [healthy(), 0, 'kill,pauseOrResume,isolate,snapshot'],
    [isolated, 1, 'kill,pauseOrResume,transfer,timeout,snapshot'],
    [learning, 1, 'kill,pauseOrResume,isolate,promote,snapshot'],
    [paused, 1, 'kill,pauseOrResume'],
    [change(healthy(), 'n2', { state: 'unreachable' }), 1, ''],
    [{ ...healthy(), supports: ['transfer'] }, 1, 'transfer'],
  ];
  for (const [view, at, expected] of cases)
    assert.equal(
      nodeButtons(view, view.nodes[at] ?? assert.fail())
        .map(([, action]) => action)
        .join(),
      expected,
    );
});

test('a key of the page refers to the selected node, and the button of a suggestion to the node that it names', () => {
  const context = { view: paused, node: paused.nodes[2] ?? null, speedBefore: 1 };
  assert.deepEqual(
    ['k', 'j', 'w', 'z'].map((key) => decideKey(key, context, true)),
    [{ type: 'select', node: 'n2' }, null, { type: 'backgroundWrites' }, null],
  );
  assert.equal(
    decideKey('w', { ...context, view: { ...paused, supports: [] } }, true)?.type,
    'refuse',
  );
  const intents = (['disk', 'pauseOrResume'] as const)
    .map((action) => decideSuggestion({ action, purpose: '', node: 'n2' }, context))
    .map((one) => one?.type === 'act' && one.intent);
  assert.deepEqual(intents, [
    { type: 'disk', target: 'n2', fault: { type: 'ok' } },
    { type: 'resume', target: 'n2' },
  ]);
});
