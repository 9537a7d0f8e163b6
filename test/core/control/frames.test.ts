/** Tests the checker that detects when a UI displays a state that no Raft cluster could be in. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterView, NodeReport } from '../../../src/core/control/index.ts';
import { type LogCell, logGrid } from '../../../src/screens/picture/index.ts';
import { findImpossible, findImpossibleInGrid } from '../../helpers/frames.ts';
import { exampleClusterEvent } from './example-events.ts';
import { clusterView, leaderReport, nodeView, report } from './fixtures.ts';

/**
 * Returns a view in which the report of follower n2 has the given fields, passed as plain numbers.
 */
function followerShows(change: object): ClusterView {
  return clusterView(nodeView('n2', { report: report(change as Partial<NodeReport>) }));
}

function withEvents(...events: readonly [node: string, event: never, details?: object][]) {
  const all = events.map(([node, event, details], at) =>
    exampleClusterEvent(at + 1, node, event, details),
  );
  return { ...clusterView(), events: all };
}

const voted = ['n2', 'votedFor' as never, { candidate: 'n1' }] as const;
const campaigned = ['n1', 'becameCandidate' as never] as const;
const won = ['n1', 'becameLeader' as never] as const;

const possible: Readonly<Record<string, ClusterView>> = {
  'all logs are equal': clusterView(),
  'a follower is behind': followerShows({ lastLogIndex: 7, commitIndex: 6, lastApplied: 5 }),
  'a follower has entries of an older term that its leader lacks': followerShows({
    lastLogIndex: 12,
    lastLogTerm: 1,
    logTerms: [{ from: 1, term: 1 }],
  }),
  'candidacy, vote and win appear in that order': withEvents([...campaigned], [...voted], [...won]),
};

const impossible: Readonly<Record<string, ClusterView>> = {
  'n2 ends at 10, its leader n1 at 9': followerShows({ lastLogIndex: 10 }),
  'n2 has committed 9, its leader n1 8': clusterView(
    nodeView('n1', { report: leaderReport({ commitIndex: 8 as never, lastApplied: 8 as never }) }),
  ),
  'n2 follows n1 in term 3, which is ahead of it': followerShows({ term: 3 }),
  'n2 shows last 9, commit 9, applied 10': followerShows({ lastApplied: 10 }),
  'n2 shows an entry at 5, and last 4': followerShows({
    lastLogIndex: 4,
    commitIndex: 4,
    lastApplied: 4,
  }),
  'n2 ends with term 2 and with term 1': followerShows({ lastLogTerm: 1 }),
  'n1 and n2 are drawn different at 5 and equal at 7': followerShows({
    logTerms: [
      { from: 1, term: 1 },
      { from: 7, term: 2 },
    ],
  }),
  'n2 is a follower with peers': followerShows({ peers: leaderReport().peers }),
  "no becameCandidate of n1 before: n2 voted for n1 in term 2: n1's log ends at 9, its own at 7":
    withEvents(['n3', 'started' as never], [...voted], [...campaigned]),
};

for (const [name, view] of Object.entries(possible)) {
  test(`the check for impossible Raft states accepts a cluster in which ${name}`, () => {
    assert.equal(findImpossible(view), null);
  });
}

for (const [found, view] of Object.entries(impossible)) {
  test(`the check for impossible Raft states detects the contradiction "${found}"`, () => {
    assert.equal(findImpossible(view), found);
  });
}

test('the check for impossible Raft states reports cluster events that are listed out of order', () => {
  const view = withEvents([...campaigned], [...won]);
  const events = [...view.events].reverse();
  assert.equal(findImpossible({ ...view, events }), 'event 1 stands after 2');
});

/**
 * Builds the grid in which the UI draws three equal logs, replaces n2's cells at the indexes `from` to `to` with
 * `cell`, and returns the inconsistency that the checker finds, if any.
 */
function checkAlteredGrid(from: number, to: number, cell: LogCell): string | null {
  const grid = logGrid(clusterView(), { narrow: 10, wide: 10 }, null);
  const rows = grid.rows.map((row) =>
    row.node.id === 'n2'
      ? {
          ...row,
          cells: row.cells.toSpliced(from - 1, to - from + 1, ...Array(to - from + 1).fill(cell)),
        }
      : row,
  );
  return findImpossibleInGrid({ ...grid, rows });
}

test('the check for impossible Raft states reports invalid logs, such as a log with a gap', () => {
  assert.equal(checkAlteredGrid(5, 6, { type: 'missing' }), 'n2 is drawn with a hole before 7');
  assert.equal(checkAlteredGrid(8, 9, { type: 'missing' }), 'n2 is drawn without entry 8');
  const old = {
    type: 'held',
    lastIndex: 5,
    term: 1,
    isCommitted: true,
    isInSnapshot: false,
  } as const;
  assert.equal(checkAlteredGrid(5, 5, old), 'n1 and n2 are drawn different at 5 and equal at 6');
  const waiting = { ...old, term: 2, isCommitted: false };
  assert.equal(
    checkAlteredGrid(5, 5, waiting),
    'n2 is drawn with 6 committed after uncommitted entries',
  );
});
