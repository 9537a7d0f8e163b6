/** A wait for a ready cluster does not wait for the heartbeat that carries the commit index. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clusterView, leaderReport } from '../../core/control/fixtures.ts';
import { fakeCluster, n1, reporting } from './fakes.ts';

const { commitIndex, term } = leaderReport();
const unaware = { commitIndex: commitIndex - 1, lastApplied: commitIndex - 1, lastLogTerm: term };

for (const [situation, lastLogIndex, speed, expected] of [
  ['once if a follower lacks only that', commitIndex, 1, [n1]],
  ['not while the follower lacks the entry', commitIndex - 1, 1, []],
  ['not while time is slowed', commitIndex, 0.5, []],
] as const)
  test(`the leader announces its commit index ${situation}`, async () => {
    const asked: string[] = [];
    const view = { ...clusterView(reporting('n2', { ...unaware, lastLogIndex })), speed };
    const { cluster } = fakeCluster(view, { announceCommit: (id) => void asked.push(id) });
    await assert.rejects(cluster.waitForReady(5), /n2 is at index/);
    assert.deepEqual(asked, expected);
  });
