import assert from 'node:assert/strict';
import { test } from 'node:test';
import { eventsKeptMax } from '../../../src/core/control/events/events.ts';
import {
  type ClusterEvent,
  foldTelemetry,
  isReady,
  leaderOf,
  type NodeState,
  termOf,
} from '../../../src/core/control/index.ts';
import { entryHistoryInView } from '../../../src/core/control/view/history-in-view.ts';
import {
  isReadyBesideFailed,
  servingLeaderOf,
  whyNotReady,
} from '../../../src/core/control/view/view.ts';
import { type LogIndex, nodeId, type Term } from '../../../src/core/raft/index.ts';
import { exampleClusterEvent } from './example-events.ts';
import { clusterView, leaderReport, nodeView, report } from './fixtures.ts';

const n2 = nodeId('n2');
const term3 = 3 as Term;

test('an update to one node leaves the rest of the displayed cluster state unchanged', () => {
  const view = clusterView();
  const change = { state: 'dead', error: 'why' } as const;
  const next = foldTelemetry(view, { type: 'node', id: n2, change });
  assert.deepEqual(next, clusterView(nodeView('n2', change)));
  assert.deepEqual(view, clusterView(), 'the given view is not modified');
});

test('an update to an unknown node leaves the displayed cluster state unchanged', () => {
  const next = foldTelemetry(clusterView(), {
    type: 'node',
    id: nodeId('n9'),
    change: { state: 'dead' },
  });
  assert.deepEqual(next, clusterView());
});

function eventAt(number: number): ClusterEvent {
  return exampleClusterEvent(number, 'n2', 'killed');
}

test('the displayed list of cluster events stays in order, and drops its oldest events once it is full', () => {
  let view = clusterView();
  for (let number = 0; number < eventsKeptMax + 5; number += 1) {
    view = foldTelemetry(view, { type: 'event', event: eventAt(number) });
    assert.equal(view.events.length, Math.min(number + 1, eventsKeptMax));
  }
  assert.deepEqual(view.events[0], eventAt(5));
  assert.deepEqual(view.events.at(-1), eventAt(eventsKeptMax + 4));
});

test("a flood of events from one node does not push other nodes' events out of the displayed event list", () => {
  let view = clusterView();
  const others = Array.from({ length: 10 }, (_, at) => exampleClusterEvent(at, 'n1', 'killed'));
  const repeats = Array.from({ length: 3 * eventsKeptMax }, (_, at) => eventAt(10 + at));
  for (const event of [...others, ...repeats]) {
    view = foldTelemetry(view, { type: 'event', event });
  }
  assert.deepEqual(view.events, [...others, ...repeats.slice(10 - eventsKeptMax)]);
});

test('cluster events are displayed in chronological order even if they arrive out of order', () => {
  let view = clusterView();
  for (const number of [1, 3, 2, 0]) {
    view = foldTelemetry(view, { type: 'event', event: eventAt(number) });
  }
  assert.deepEqual(view.events, [0, 1, 2, 3].map(eventAt));
});

test('an update of network faults replaces the list of faulty links in the displayed cluster state', () => {
  const link = { from: nodeId('n1'), to: n2, cut: true, drop: 0, delayMs: 0, jitterMs: 0 };
  const view = foldTelemetry(clusterView(), { type: 'links', links: [link] });
  assert.deepEqual(view, { ...clusterView(), links: [link] });
  assert.deepEqual(foldTelemetry(view, { type: 'links', links: [] }), clusterView());
});

test('leaderOf returns the running node that reports itself as leader', () => {
  assert.equal(leaderOf(clusterView())?.id, 'n1');
});

test('if two nodes claim to be leader, leaderOf returns the one with the higher term', () => {
  const next = leaderReport({ term: term3 });
  const view = clusterView(nodeView('n3', { report: next }));
  assert.equal(leaderOf(view)?.id, 'n3');
  const reversed = { ...view, nodes: [...view.nodes].reverse() };
  assert.equal(leaderOf(reversed)?.id, 'n3');
});

test('a starting, paused or dead node does not count as the leader', () => {
  for (const state of ['starting', 'paused', 'dead'] satisfies NodeState[]) {
    const view = clusterView(nodeView('n1', { state, report: leaderReport() }));
    assert.equal(leaderOf(view), null);
  }
});

test('leaderOf prefers a running leader to a paused leader with a higher term', () => {
  const paused = nodeView('n1', { state: 'paused', report: leaderReport({ term: term3 }) });
  const view = clusterView(paused, nodeView('n3', { report: leaderReport() }));
  assert.equal(leaderOf(view)?.id, 'n3');
});

test('a node that has not reported its status does not count as the leader', () => {
  assert.equal(leaderOf(clusterView(nodeView('n1', { report: null }))), null);
});

test('the term of the cluster is the highest term of any node', () => {
  assert.equal(termOf(clusterView()), 2);
  assert.equal(termOf(clusterView(nodeView('n3', { report: report({ term: term3 }) }))), 3);
  assert.equal(termOf({ ...clusterView(), nodes: [nodeView('n1', { report: null })] }), 0);
});

test('a cluster is ready when every node has applied the first entry of the leader’s term', () => {
  assert.ok(isReady(clusterView()));
  const justNow = { lastApplied: 5 as LogIndex };
  assert.ok(isReady(clusterView(nodeView('n2', { report: report(justNow) }))));
});

const leaderIs = (change: Parameters<typeof leaderReport>[0]) =>
  nodeView('n1', { report: leaderReport(change) });
const followerIs = (change: Parameters<typeof report>[0]) =>
  nodeView('n2', { report: report(change) });

const reasons = [
  { why: 'there is no leader', node: nodeView('n1') },
  {
    why: 'the leader has not committed in its term',
    node: leaderIs({ commitIndex: 4 as LogIndex, lastApplied: 4 as LogIndex }),
  },
  {
    why: 'the leader has not reported the first index of its term',
    node: leaderIs({ termStartIndex: null }),
  },
  {
    why: 'the leader has not applied the first entry of its term',
    node: leaderIs({ lastApplied: 4 as LogIndex }),
  },
  {
    why: "a follower has not applied the first entry of the leader's term",
    node: followerIs({ lastApplied: 4 as LogIndex }),
  },
  { why: 'a node is in an older term', node: followerIs({ term: 1 as Term }) },
  { why: 'a node is in a newer term', node: followerIs({ term: term3 }) },
  { why: 'a node is starting', node: nodeView('n2', { state: 'starting' }) },
  { why: 'a node is paused', node: nodeView('n2', { state: 'paused' }) },
  { why: 'a node is dead', node: nodeView('n2', { state: 'dead' }) },
  { why: 'a node has not reported its status', node: nodeView('n2', { report: null }) },
];

for (const { why, node } of reasons) {
  test(`a cluster is not ready while ${why}`, () => {
    assert.ok(!isReady(clusterView(node)));
  });
}

test('a cluster counts as ready if its only dead node is not a member', () => {
  const learners = [nodeId('n2')];
  const voters = [nodeId('n1')];
  const leader = leaderIs({ voters, learners });
  const outsider = nodeView('n3', { state: 'dead' });
  assert.ok(isReady({ ...clusterView(leader), nodes: [leader, nodeView('n2'), outsider] }));
  const behind = nodeView('n2', { state: 'dead' });
  assert.ok(!isReady({ ...clusterView(leader), nodes: [leader, behind, outsider] }));
});

test('the displayed node list stays sorted by id as nodes are added and removed', () => {
  const n4 = nodeView('n4');
  const more = foldTelemetry(clusterView(), { type: 'nodeAdded', node: n4 });
  const fewer = foldTelemetry(more, { type: 'nodeRemoved', id: n2 });
  assert.deepEqual(
    fewer.nodes.map(({ id }) => id),
    ['n1', 'n3', 'n4'],
  );
  const again = foldTelemetry(fewer, { type: 'nodeAdded', node: nodeView('n2') });
  assert.deepEqual(
    again.nodes.map(({ id }) => id),
    ['n1', 'n2', 'n3', 'n4'],
  );
});

test('a leader serves until most voters are in a later term, and a Redis master until one is', () => {
  const later = (id: string, voter = true) =>
    nodeView(id, { report: report({ term: 3 as Term, voter }) });
  assert.equal(servingLeaderOf(clusterView(later('n2'), later('n3', false)))?.id, 'n1');
  assert.equal(servingLeaderOf(clusterView(later('n2'), later('n3'))), null);
  assert.equal(servingLeaderOf({ ...clusterView(later('n2')), supports: [] }), null);
});

test('a leader serves only once it has applied the entries of earlier terms', () => {
  const [leader] = clusterView().nodes;
  assert.ok(leader?.report);
  const withApplied = (lastApplied: number) => {
    const indexes = { termStartIndex: 9, commitIndex: 9, lastApplied };
    return { ...clusterView(), nodes: [{ ...leader, report: { ...leader.report, ...indexes } }] };
  };
  assert.equal(servingLeaderOf(withApplied(8) as never), null);
  assert.equal(servingLeaderOf(withApplied(9) as never)?.id, 'n1');
});

test('a member is ready once it has applied the wanted index or, on Redis, received the wanted offset', () => {
  const behind = report({ lastApplied: 6 as LogIndex, lastLogIndex: 8 as LogIndex });
  const view = clusterView(
    nodeView('n2', { report: behind }),
    nodeView('n3', { report: report({ leader: null }) }),
  );
  assert.deepEqual(whyNotReady(view, 6), []);
  assert.deepEqual(whyNotReady(view, 7), ['n2 is at index 6 of 7']);
  assert.deepEqual(whyNotReady({ ...view, supports: [] }, 9), [
    'n2 is at offset 8 of 9',
    'n3 does not follow n1',
  ]);
  assert.equal(isReadyBesideFailed(clusterView(nodeView('n2', { state: 'dead' }))), false);
});

test("a recording takes an entry's term and fate from the reports of the nodes", () => {
  const view = clusterView(
    nodeView('n1', { report: leaderReport({ lastLogIndex: 10 as LogIndex }) }),
  );
  const factsAt = (index: number) =>
    entryHistoryInView(view, index).entries.map(({ term, fate }) => [term, fate === 'committed']);
  assert.deepEqual([4, 5, 9, 10, 11].map(factsAt), [
    [[1, true]],
    [[2, true]],
    [[2, true]],
    [[2, false]],
    [],
  ]);
  assert.match(`${entryHistoryInView(view, 10).note}`, /dropped entries only/);
  assert.doesNotMatch(`${entryHistoryInView(view, 11).note}`, /recording/);
});
