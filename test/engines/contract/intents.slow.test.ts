/**
 * Tests that all engines agree on which nodes a user action affects, which actions are invalid and how faults are
 * undone. Each engine must also reject the actions that it does not list as supported.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterView,
  type Intent,
  isSupported,
  leaderOf,
  parseVerbLine,
} from '../../../src/core/control/index.ts';
import { missing } from '../../helpers/tools.ts';
import { engines, type Subject } from './engines.ts';

/**
 * A command line, with either its expected error, or the affected nodes and the resulting faults.
 */
type Step =
  readonly [line: string, refusal: RegExp] | readonly [line: string, nodes: string, faults: string];

/**
 * Each scenario ends with no fault active. An engine that does not support a scenario's first command must reject that
 * command instead of running the scenario.
 */
const scenarios: Record<string, readonly Step[]> = {
  'transferring leadership to an unknown node is rejected': [
    ['transfer n9', /there is no node n9; the nodes are/],
  ],
  'killing a dead node is rejected, and `restart all` skips running nodes': [
    ['kill N2', 'n2', 'n2 dead'],
    ['kill n2', /n2 is already dead/],
    ['kill n9', /there is no node n9/],
    ['pause n2', /n2 is dead; restart it/],
    ['restart n1', /n1 is already running/],
    ['restart all', 'n2', ''],
    ['undo', /no fault left/],
  ],
  'faults are undone from the last to the first': [
    ['pause n1', 'n1', 'n1 paused'],
    ['restart n1', /n1 is paused/],
    ['resume n2', /n2 is not paused/],
    ['kill n3', 'n3', 'n1 paused, n3 dead'],
    ['undo', 'n3', 'n1 paused'],
    ['undo', 'n1', ''],
  ],
  'undo restarts only the nodes that are still dead': [
    ['kill all', 'n1 n2 n3', 'n1 dead, n2 dead, n3 dead'],
    ['kill leader', /there is no (leader|master) now/],
    ['restart n2', 'n2', 'n1 dead, n3 dead'],
    ['undo', 'n1 n3', ''],
  ],
  'undo after `heal` restores the cut links': [
    ['isolate n3', 'n3', 'n1>n3, n2>n3, n3>n1, n3>n2'],
    ['heal', '', ''],
    ['undo', '', 'n1>n3, n2>n3, n3>n1, n3>n2'],
    ['undo', '', ''],
  ],
  'undoing a partition keeps an earlier cut': [
    ['cut n1 n2 --one-way', '', 'n1>n2'],
    ['partition n1 n2,n3', '', 'n1>n2, n1>n3, n2>n1, n3>n1'],
    ['undo', '', 'n1>n2'],
    ['undo', '', ''],
  ],
  'undo restores the earlier fault of a disk': [
    ['disk n2 lying', 'n2', 'n2 lying'],
    ['disk n2 ok', 'n2', ''],
    ['undo', 'n2', 'n2 lying'],
    ['undo', 'n2', ''],
  ],
  '`step` works only while time is stopped': [
    ['step', /time is running/],
    ['speed 0', '', 'speed 0'],
    ['step', '', 'speed 0'],
    ['speed 1', '', ''],
  ],
};

function faultsIn({ nodes, links, faults, speed }: ClusterView): string {
  return [
    ...nodes.filter(({ state }) => state !== 'running').map(({ id, state }) => `${id} ${state}`),
    ...links.map(({ from, to }) => `${from}>${to}`),
    ...faults.disks.map(({ node, type }) => `${node} ${type}`),
    ...(speed === 1 ? [] : [`speed ${speed}`]),
  ].join(', ');
}

async function play(subject: Subject, steps: readonly Step[]) {
  for (const step of steps) {
    const [line, expected, faults = faultsIn(subject.view())] = step;
    const intent = parseVerbLine(line) as Intent;
    const done = subject.dispatch(intent);
    if (step === steps[0] && !isSupported(subject.view(), intent.type))
      return assert.rejects(done, { code: 'LETO_BAD_OPTION', message: /does not support/ }, line);
    if (expected instanceof RegExp) await assert.rejects(done, expected, line);
    else assert.equal((await done).join(' '), expected, line);
    assert.equal(faultsIn(subject.view()), faults, line);
  }
}

for (const [name, start] of Object.entries(engines)) {
  const skip = name === 'sentinel' && missing('redis-server');
  test(`the "${name}" cluster engine handles kill, pause, undo and other user actions like every other engine`, {
    skip,
  }, async (t) => {
    const subject = await start(t);
    const { view } = subject;
    const isHealthy = () =>
      view().nodes.length === 3 && faultsIn(view()) === '' && leaderOf(view()) !== null;
    await subject.until(isHealthy, 'three nodes and a leader');
    for (const [fact, steps] of Object.entries(scenarios))
      await t.test(fact, () => play(subject, steps));

    await t.test('a cluster rejects internal action types when a user sends them', async () => {
      // An engine that lists what it supports refuses them before the planner sees them.
      const refusal = /does not support|there is no action of the type/;
      for (const type of ['links', 'disarm'])
        await assert.rejects(subject.dispatch({ type } as Intent), refusal);
    });
  });
}
