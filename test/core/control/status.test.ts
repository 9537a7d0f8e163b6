import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type NodeState, toStatus } from '../../../src/core/control/index.ts';
import { nodeId } from '../../../src/core/raft/index.ts';
import { clusterView, faultyLinksAfter, leaderReport, nodeView } from './fixtures.ts';

const nowMs = 6120;

/** The status document is a public format, so its fields and their order must match exactly. */
test('the status JSON has exactly the documented fields, in a fixed order', () => {
  const n2 = nodeView('n2', { raftPort: 15380, httpPort: 8080 });
  const follower = {
    ...{ role: 'follower', term: 2, votedFor: 'n1', leader: 'n1' },
    ...{ lastLogIndex: 9, lastLogTerm: 2, commitIndex: 9, lastApplied: 9, snapshotIndex: 0 },
  };
  const peers = [
    { id: 'n2', nextIndex: 10, matchIndex: 9, mode: 'replicate' },
    { id: 'n3', nextIndex: 10, matchIndex: 9, mode: 'replicate' },
  ];
  const expected = {
    ...{ cluster: 'default', ready: true, leader: 'n1', term: 2, speed: 1 },
    nodes: [
      {
        ...{ id: 'n1', state: 'running', ...follower, role: 'leader' },
        ...{ respPort: 5379, raftPort: null, httpPort: null },
        ...{ voter: true, uptimeMs: 5120, dataDir: '/data/n1', peers },
      },
      {
        ...{ id: 'n2', state: 'running', ...follower },
        ...{ respPort: 5380, raftPort: 15380, httpPort: 8080 },
        ...{ voter: true, uptimeMs: 5120, dataDir: '/data/n2', peers: [] },
      },
      {
        ...{ id: 'n3', state: 'running', ...follower },
        ...{ respPort: 5381, raftPort: null, httpPort: null },
        ...{ voter: true, uptimeMs: 5120, dataDir: '/data/n3', peers: [] },
      },
    ],
    links: [],
    faults: { disks: [], alignArmed: false, recording: null },
  };
  assert.equal(JSON.stringify(toStatus(clusterView(n2), nowMs)), JSON.stringify(expected));
});

function statusOf(state: NodeState, change = {}) {
  const n1 = nodeView('n1', { state, report: leaderReport(), ...change });
  const { nodes, leader, ready } = toStatus(clusterView(n1), nowMs);
  const [node] = nodes;
  assert.ok(node);
  return { node, leader, ready };
}

test('the status of a dead node shows its last known term and log index, but no role, leader, peers or uptime', () => {
  const { node, leader, ready } = statusOf('dead', { startedAtMs: null });
  const { role, leader: its, peers, uptimeMs, lastLogIndex, term, respPort } = node;
  assert.deepEqual(
    { role, its, peers, uptimeMs, lastLogIndex, term, respPort },
    { role: null, its: null, peers: [], uptimeMs: 0, lastLogIndex: 9, term: 2, respPort: 5379 },
  );
  assert.equal(leader, null);
  assert.equal(ready, false);
});

test('while the leader is paused, the status still shows its role as leader, but reports the cluster as leaderless', () => {
  const { node, leader, ready } = statusOf('paused');
  const { role, leader: its, peers, uptimeMs, lastLogIndex } = node;
  assert.deepEqual(
    { role, its, peers: peers.length, uptimeMs, lastLogIndex },
    { role: 'leader', its: 'n1', peers: 2, uptimeMs: 5120, lastLogIndex: 9 },
  );
  assert.equal(leader, null);
  assert.equal(ready, false);
});

test('status lists the faulty links, with their fields in a fixed order', () => {
  const intent = { type: 'link', from: 'n1', to: 'n2', oneWay: true } as const;
  const links = faultyLinksAfter(clusterView(), {
    ...intent,
    drop: 0.3,
    delayMs: 100,
    jitterMs: 20,
  });
  const expected = '[{"from":"n1","to":"n2","cut":false,"drop":0.3,"delayMs":100,"jitterMs":20}]';
  assert.equal(JSON.stringify(toStatus({ ...clusterView(), links }, nowMs).links), expected);
});

test('the error field of a dead node says whether it crashed or was killed', () => {
  assert.equal(statusOf('dead', { error: 'out of memory' }).node.error, 'out of memory');
  assert.equal(statusOf('dead').node.error, 'killed or stopped on request; restart it');
});

test('the status of a starting node shows term 0 and an empty log until the node first reports its state', () => {
  const { node } = statusOf('starting', { report: null, respPort: null });
  assert.deepEqual(node, {
    ...{ id: 'n1', state: 'starting', role: null, term: 0, votedFor: null, leader: null },
    ...{ lastLogIndex: 0, lastLogTerm: 0, commitIndex: 0, lastApplied: 0, snapshotIndex: 0 },
    ...{ respPort: null, raftPort: null, httpPort: null },
    ...{ voter: true, uptimeMs: 5120, dataDir: '/data/n1', peers: [] },
  });
});

test('the status of a learner shows that it is not a voter', () => {
  const report = leaderReport({ role: 'learner', voter: false });
  const { node } = statusOf('running', { report });
  assert.equal(node.role, 'learner');
  assert.equal(node.voter, false);
});

test('uptime is whole milliseconds, and never negative', () => {
  assert.equal(statusOf('running', { startedAtMs: 6000.4 }).node.uptimeMs, 120);
  assert.equal(statusOf('running', { startedAtMs: nowMs + 5 }).node.uptimeMs, 0);
});

test("the cluster's status lists injected faults, and names the file that the run is being recorded to", () => {
  const disk = { node: nodeId('n2'), type: 'lying' } as const;
  const recording = { file: '/run.jsonl', startedAtMs: 1000 };
  const faults = { disks: [disk], alignArmed: true, recording };
  assert.deepEqual(toStatus({ ...clusterView(), faults }, 3500).faults, {
    disks: [disk],
    alignArmed: true,
    recording: { file: '/run.jsonl', durationMs: 2500 },
  });
});
