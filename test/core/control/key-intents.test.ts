/** Tests what each key does to the cluster, in both the terminal UI and the page. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, verbLineOf } from '../../../src/core/control/index.ts';
import { type DirectAction, keyOutcomeOf } from '../../../src/core/control/keys/key-intents.ts';
import { clusterView, faultyLinksAfter, nodeView } from './fixtures.ts';

/** Presses a key while n2 is selected. Returns the verb and the node to select, or the start of the refusal. */
function press(action: DirectAction, change: Partial<ClusterView> = {}): string | undefined {
  const view = { ...clusterView(), ...change };
  const outcome = keyOutcomeOf(action, { view, node: view.nodes[1] ?? null, speedBefore: 0.2 });
  if (outcome?.type !== 'act') return outcome?.why.split(/[:;]/)[0];
  return verbLineOf(outcome.intent) + (outcome.selects ? `, select ${outcome.selects}` : '');
}

test('a key acts on the selected node, as far as its state allows', () => {
  const dead = (...ids: string[]) =>
    clusterView(...ids.map((id) => nodeView(id, { state: 'dead' })));
  for (const verb of ['kill', 'transfer', 'snapshot', 'timeout', 'promote', 'isolate'] as const)
    assert.equal(press(verb), `${verb} n2, select n2`);
  assert.equal(press('kill', { nodes: [] }), undefined);
  assert.match(`${press('kill', { supports: [] })}`, /does not support/);
  assert.equal(press('killLeader'), 'kill leader, select n1');
  assert.equal(press('restart'), 'n2 is running');
  assert.equal(press('restart', dead('n3')), 'restart n3, select n3');
  assert.equal(press('restart', dead('n1', 'n2')), 'restart n2, select n2');
  assert.equal(press('pauseOrResume'), 'pause n2, select n2');
  assert.equal(
    press('pauseOrResume', clusterView(nodeView('n2', { state: 'paused' }))),
    'resume n2, select n2',
  );
  const links = faultyLinksAfter(clusterView(), { type: 'isolate', target: 'n2' });
  assert.equal(press('isolate', { links }), 'n2 is already isolated');
  assert.equal(press('isolate', { links: links.slice(1) }), 'isolate n2, select n2');
  assert.deepEqual([press('add'), press('addLearner')], ['add', 'add --learner']);
});

test('the keys for time step through the speeds, stop the clock and start it again', () => {
  const pressAll = (speed: number) =>
    (['slower', 'faster', 'stopTime', 'step'] as const).map((action) => press(action, { speed }));
  assert.deepEqual(pressAll(1), ['speed 0.5', '1x is the limit', 'speed 0', 'time is running']);
  assert.deepEqual(pressAll(0.01), [
    '0.01x is the limit',
    'speed 0.02',
    'speed 0',
    'time is running',
  ]);
  assert.deepEqual(pressAll(0), ['time is stopped', 'speed 0.01', 'speed 0.2', 'step']);
});
