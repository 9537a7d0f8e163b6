import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterView,
  describeLeader,
  serviceOf,
  toStatus,
} from '../../../src/core/control/index.ts';
import type { Capability } from '../../../src/core/control/view/support.ts';
import type { LogIndex, Term } from '../../../src/core/raft/index.ts';
import { clusterView, faultyLinksAfter, leaderReport, nodeView, report } from './fixtures.ts';

const leaderIn = (view: ClusterView) => describeLeader(toStatus(view, 0));
const serviceIn = (view: ClusterView) => serviceOf(toStatus(view, 0)).text;

test('describeLeader names both the leader and a candidate of a higher term, each with its own term', () => {
  assert.equal(leaderIn(clusterView()), 'leader n1 in term 2');
  const candidate = report({ role: 'candidate', term: 4 as Term, leader: null });
  const view = clusterView(nodeView('n3', { report: candidate }));
  assert.equal(leaderIn(view), 'leader n1 in term 2; n3 is a candidate in term 4');
  assert.equal(toStatus(view, 0).term, 2);
});

test('describeLeader lists a stale leader after the new leader', () => {
  const next = leaderReport({ term: 3 as Term });
  const view = clusterView(nodeView('n2', { report: next }));
  assert.equal(leaderIn(view), 'leader n2 in term 3; n1 still leads in term 2');
});

test('without a leader, the status line shows the highest term and says that writes fail', () => {
  const view = clusterView(nodeView('n1', { state: 'dead' }));
  assert.equal(leaderIn(view), 'no leader in term 2');
  assert.equal(serviceIn(view), 'writes fail');
});

test('the cluster is shown as serving as long as the leader can reach a majority', () => {
  const view = clusterView();
  const cut = (from: string, to: string) => ({ type: 'cut', from, to, oneWay: true }) as const;
  assert.equal(serviceIn(view), 'serving, 3 of 3 nodes');
  assert.equal(
    serviceIn(clusterView(nodeView('n3', { state: 'paused' }))),
    'serving, 2 of 3 nodes',
  );
  const one = { ...view, links: faultyLinksAfter(view, cut('n2', 'n1')) };
  assert.equal(serviceIn(one), 'serving, 2 of 3 nodes');
  const both = { ...one, links: faultyLinksAfter(one, cut('n1', 'n3')) };
  assert.equal(serviceIn(both), 'no quorum: writes wait');
  const others = { ...view, links: faultyLinksAfter(view, cut('n2', 'n3')) };
  assert.equal(serviceIn(others), 'serving, 3 of 3 nodes');
});

test('the status line says "writes wait" while the cluster\'s clock is paused, and "writes fail" without a quorum', () => {
  assert.equal(serviceIn({ ...clusterView(), speed: 0 }), 'time is stopped: writes wait');
  const dead = (id: string) => nodeView(id, { state: 'dead' });
  assert.equal(serviceIn(clusterView(dead('n1'), dead('n2'))), 'no quorum: writes fail');
});

test('the status line promises nothing about writes on a cluster without the guarantees of our Raft', () => {
  const engines: Capability[][] = [['raft', 'messages'], [], ['raft']];
  const texts = (...dead: string[]) => {
    const status = toStatus(clusterView(...dead.map((id) => nodeView(id, { state: 'dead' }))), 0);
    return engines.map((supports) => serviceOf(status, { supports }).text);
  };
  assert.deepEqual(texts('n3'), [
    'reaches 2 of 3 nodes',
    'reaches 2 of 3 nodes',
    '2 of 3 nodes reachable',
  ]);
  assert.deepEqual(texts('n2', 'n3'), [
    'no quorum',
    'reaches 1 of 3 nodes',
    '1 of 3 nodes reachable',
  ]);
  assert.deepEqual(texts('n1', 'n2'), [
    'no quorum: 1 of 3 nodes running',
    '1 of 3 nodes running',
    '1 of 3 nodes reachable',
  ]);
});

test('a follower that is behind counts as unhealthy only while it lacks committed entries', () => {
  const behind = (id: string, last: number) =>
    nodeView(id, { report: report({ unhealthy: 'behind', lastLogIndex: last as LogIndex }) });
  const one = toStatus(clusterView(behind('n2', 8), behind('n3', 9)), 0);
  assert.deepEqual(serviceOf(one), {
    isServing: true,
    share: '2 of 3',
    text: 'serving, 2 of 3 nodes',
  });
  assert.deepEqual(serviceOf(one, { supports: ['raft'] }), {
    isServing: true,
    text: '3 of 3 nodes reachable, 2 healthy',
  });
  const both = toStatus(clusterView(behind('n2', 8), behind('n3', 8)), 0);
  assert.deepEqual(serviceOf(both), {
    isServing: false,
    text: '1 of 3 nodes healthy: writes wait',
  });
});

test('an unreachable node is named as the leader only if another follows it in the latest term', () => {
  const hidden = nodeView('n1', { state: 'unreachable' });
  assert.equal(leaderIn(clusterView(hidden)), 'leader n1 (unreachable) in term 2');
  const later = nodeView('n2', { report: report({ term: 3 as Term, leader: null }) });
  assert.equal(leaderIn(clusterView(hidden, later)), 'no leader seen in term 3');
});

test('a rival leader of a Redis cluster is described in the words of Redis', () => {
  const status = toStatus(clusterView(nodeView('n2', { report: leaderReport() })), 0);
  assert.equal(
    describeLeader(status, { supports: [] }),
    'master n1 in epoch 2; n2 is also a master in epoch 2',
  );
});
