import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClusterView, resolveTarget } from '../../../src/core/control/index.ts';
import { cutLink, n1, n2, reporting } from '../../engines/cluster/fakes.ts';
import { clusterView, nodeView } from './fixtures.ts';

const successorIn = (change: Partial<ClusterView>) =>
  resolveTarget({ ...clusterView(), ...change }, { type: 'transfer', target: 'any' });
const withSecond = (second = nodeView('n2')) => [reporting('n1', {}), second, nodeView('n3')];

test('a transfer to any node passes over a follower that is down, cut off, behind, a learner or has a bad link or disk', () => {
  assert.deepEqual(successorIn({}), ['n2']);
  const changes: Partial<ClusterView>[] = [
    { nodes: withSecond(nodeView('n2', { state: 'dead' })) },
    { nodes: withSecond(nodeView('n2', { state: 'paused' })) },
    { nodes: withSecond(reporting('n2', { lastLogIndex: 3 })) },
    { nodes: withSecond().with(0, reporting('n1', { voters: ['n1', 'n3'] })) },
    { links: [cutLink(n1, n2)] },
    { links: [{ ...cutLink(n2, n1), cut: false, drop: 1 }] },
    {
      faults: {
        ...clusterView().faults,
        disks: [{ node: n2, type: 'slow', delayMs: 100 }],
      },
    },
  ];
  for (const change of changes) assert.deepEqual(successorIn(change), ['n3']);
});

test('a transfer to any node is refused if only the leader runs', () => {
  assert.throws(() => successorIn({ nodes: [reporting('n1', {})] }), /n1 reaches no other voter/);
});
