import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  ClusterRows,
  foldTelemetry,
  type NodeRow,
  nodeId,
} from '../../../src/core/control/index.ts';
import {
  decodeRow,
  encodeRow,
  rowLengthOf,
  termRunsMax,
} from '../../../src/core/control/shared/node-row.ts';
import type { LogIndex, Term } from '../../../src/core/raft/index.ts';
import { clusterView, leaderReport, nodeView, report } from './fixtures.ts';

const [n1, n2] = [nodeId('n1'), nodeId('n2')];

/** Returns the numeric fields of a node's status report (its "row"), which threads exchange in shared memory. */
function rowOf(change: Partial<NodeRow>): NodeRow {
  return decodeRow(encodeRow(report(change)));
}

for (const [name, row] of Object.entries({
  'a follower': rowOf({}),
  'a leader': rowOf({ role: 'leader', termStartIndex: 5 as LogIndex }),
  'a candidate': rowOf({ role: 'candidate', leader: null, votes: { granted: 1, needed: 2 } }),
  'a node with no vote and an empty log': rowOf({
    votedFor: null,
    lastLogIndex: 0 as LogIndex,
    logTerms: [],
  }),
  'a node with indexes beyond 32 bits': rowOf({ lastLogIndex: (2 ** 40) as LogIndex }),
})) {
  test(`the numeric status fields of ${name} round-trip through encodeRow and decodeRow`, () => {
    const { role, votes, termStartIndex, logTerms, lastLogIndex } = row;
    const again = decodeRow([...encodeRow(row), 9, 9, 9]);
    assert.deepEqual(again, row);
    assert.deepEqual(
      [role, votes, termStartIndex, logTerms, lastLogIndex],
      [again.role, again.votes, again.termStartIndex, again.logTerms, again.lastLogIndex],
    );
    assert.equal(rowLengthOf(encodeRow(row)), encodeRow(row).length);
  });
}

test('decoding a corrupt node status that claims 4 billion terms in its log returns a list of bounded length', () => {
  const numbers = encodeRow(rowOf({}));
  numbers[13] = 4e9;
  assert.equal(decodeRow(numbers).logTerms.length, termRunsMax);
});

test("polling the nodes' statuses returns only those that changed since the last poll", () => {
  const rows = new ClusterRows();
  const others = new ClusterRows(rows.memory);
  assert.deepEqual(rows.takeChanges(), []);
  assert.equal(rows.latest(n1), null);
  others.write(n2, rowOf({}));
  assert.deepEqual(rows.takeChanges(), [{ id: n2, numbers: encodeRow(rowOf({})) }]);
  assert.deepEqual(rows.takeChanges(), []);
  assert.deepEqual(rows.latest(n2), rowOf({}));
  assert.equal(rows.latest(n1), null);
});

test("a node's status stops showing followers' replication progress once the node is no longer leader", () => {
  const row = rowOf({ term: 3 as Term, lastLogIndex: 12 as LogIndex });
  const rows = [{ id: n1, numbers: encodeRow(row) }];
  const { nodes } = foldTelemetry(clusterView(), { type: 'rows', rows });
  assert.deepEqual(nodes[0]?.report, { ...leaderReport(), ...row, peers: [], voter: true });
  assert.deepEqual(nodes.slice(1), clusterView().nodes.slice(1));
});

test("a leader's status still shows its followers' replication progress after an update that changes only lastLogIndex", () => {
  const row = rowOf({ ...leaderReport(), lastLogIndex: 12 as LogIndex });
  const rows = [{ id: n1, numbers: encodeRow(row) }];
  const { nodes } = foldTelemetry(clusterView(), { type: 'rows', rows });
  assert.deepEqual(nodes[0]?.report?.peers, leaderReport().peers);
});

test('a partial status update is ignored until the node has reported its full status', () => {
  const view = clusterView(nodeView('n1', { report: null }));
  const rows = [{ id: n1, numbers: encodeRow(rowOf({})) }];
  assert.deepEqual(foldTelemetry(view, { type: 'rows', rows }), view);
});
