/** Tests that a refusal names its cause and the remedy. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  adminError,
  adminLateError,
  noLeaderError,
  noTimeoutError,
} from '../../../src/core/control/planner/refusals.ts';
import { n2, n3, n4 } from '../raft/node.ts';
import { clusterView, faultyLinksAfter, nodeView } from './fixtures.ts';

test('the error for a missing leader says what keeps the nodes from electing one', () => {
  const view = clusterView(nodeView('n1'));
  const links = faultyLinksAfter(view, { type: 'isolate', target: 'n1' });
  const dead = (id: string) => nodeView(id, { state: 'dead' });
  for (const [seen, why] of [
    [view, 'the nodes have elected none yet; try again'],
    [{ ...view, links }, 'links have faults; clear them: leto-cluster heal'],
    [
      { ...view, speed: 0, cluster: 'demo' },
      'time is stopped; let it run: leto-cluster --name demo speed 1',
    ],
    [
      clusterView(dead('n1'), dead('n2'), nodeView('n3', { state: 'paused' })),
      'n1 and n2 are down; restart one, and n3 is paused; resume it',
    ],
  ] as const)
    assert.equal(noLeaderError(seen).message, `no leader: ${why}`);
});

test('a change of members that would lose the majority names the silent and the lagging nodes', () => {
  const add = { type: 'addVoter', id: n4 } as const;
  const refused = { type: 'refused', reason: 'noQuorum', silent: [n2] } as const;
  assert.match(
    adminError(add, refused).message,
    /^can't add: n2 is not answering, so the reachable .*; bring it back/,
  );
  assert.match(
    adminError(add, { ...refused, lagging: [n3] }).message,
    /n2 is not answering and n3 is behind .*; check the disks/,
  );
  const learning = { ...refused, learner: n4 };
  assert.match(
    adminError(add, learning).message,
    /^n4 was added, but only as a learner: n2 .*; promote it/,
  );
  assert.match(adminError(add, learning, { promotesLater: true }).message, /; it will be promoted/);
  assert.match(adminLateError(add).message, /add within 60 s/);
});

test('an election timeout is refused differently for a leader and for a node that is down', () => {
  assert.match(noTimeoutError(n2, true).message, /^n2 leads/);
  assert.match(noTimeoutError(n2, false).message, /^n2 does not run/);
});
