/** Tests how `check`, `stress` and `bench` wait for a cluster and find its nodes. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Status, toStatus } from '../../../src/core/control/index.ts';
import {
  type ClusterUnderTest,
  leaderAddressOf,
  RespAddresses,
  untilFirstWrite,
  untilReady,
} from '../../../src/programs/check/cluster-under-test.ts';
import { clusterView, nodeView } from '../../core/control/fixtures.ts';
import { fakeClock } from './fake-clock.ts';
import { FakeMember } from './fake-member.ts';

const { signal } = new AbortController();
const status = toStatus(clusterView(nodeView('n3', { respPort: null })), 0);

function clusterWith(change: () => Partial<Status>): ClusterUnderTest {
  return {
    status: async () => ({ ...status, ...change() }),
    dispatch: async () => [],
    onEvent: () => () => {},
  };
}

test('a check waits up to 60 s for its cluster to be ready, unless it is aborted', async (t) => {
  const clock = fakeClock(t, 1000);
  const never = clusterWith(() => ({ ready: false }));
  await assert.rejects(untilReady(never, signal), {
    code: 'LETO_TIMED_OUT',
    message: /after 60 s/,
  });
  assert.equal(clock.nowMs, 61_000);
  assert.ok(
    (
      await untilReady(
        clusterWith(() => ({ ready: clock.nowMs > 70_000 })),
        signal,
      )
    ).ready,
  );
  await assert.rejects(untilReady(never, AbortSignal.abort(new Error('enough'))), /enough/);
});

test('clients use every Raft node that has a port, but only the latest master of Redis with Sentinel', async () => {
  const addresses = new RespAddresses();
  const portsOf = async (cluster: ClusterUnderTest) => {
    await addresses.refresh(cluster);
    return addresses.all.map(({ port }) => port);
  };
  assert.deepEqual(await portsOf(clusterWith(() => ({}))), [5379, 5380]);
  assert.deepEqual(await portsOf({ ...clusterWith(() => ({})), supports: [] }), [5379]);
  assert.deepEqual(
    await portsOf({ ...clusterWith(() => ({ leader: null })), supports: [] }),
    [5379],
  );
  assert.throws(() => leaderAddressOf({ ...status, leader: null }), /no leader now/);
});

test('waiting for the first write ends when a node has stored it', async () => {
  const member = new FakeMember('n1');
  await using node = await member.listen();
  const nodes = [nodeView('n1', { respPort: node.address.port })];
  await untilFirstWrite(
    clusterWith(() => toStatus({ ...clusterView(), nodes }, 0)),
    signal,
  );
  assert.equal(member.log.length, 1);
});
