/** Tests of writes while nodes are killed, shared by the fast and the slow test tier. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  type ClusterOptions,
  isReady,
  type TransportKind,
} from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { leaderIn, missingOn, WriteLoad } from '../../helpers/load.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { steadyTiming } from '../../helpers/timing.ts';

const waitTimeoutMs = 60_000;

export function testKilledLeaders(
  transport: TransportKind,
  rounds: number,
  timing: ClusterOptions = steadyTiming,
): void {
  test(`${transport}: killing the leader ${rounds} times under load loses no acknowledged write`, async () => {
    await using cluster = await LocalCluster.start({
      ...timing,
      ...(await clusterPorts()),
      transport,
    });
    await cluster.waitForReady();
    const load = new WriteLoad(leaderIn(cluster), 4);
    for (let round = 0; round < rounds; round += 1) {
      await load.acknowledged(20);
      const leader = await leaderAfter(cluster, null);
      await cluster.kill(leader);
      await load.acknowledged(20);
      await cluster.restart(leader);
      await cluster.waitUntil(isReady, waitTimeoutMs, `${leader} to catch up`);
    }
    const tally = await load.stop();
    assert.ok(tally.acknowledged.size >= rounds * 40);
    const isSteady = timing === steadyTiming;
    for (const { port } of cluster.addresses())
      assert.deepEqual(await missingOn(port, tally, { isSteady }), []);
  });
}

export function testKillOfAll(transport: TransportKind): void {
  test(`${transport}: killing all nodes under load loses no acknowledged write`, async () => {
    await using cluster = await LocalCluster.start({
      ...steadyTiming,
      ...(await clusterPorts()),
      transport,
    });
    await cluster.waitForReady();
    const load = new WriteLoad(leaderIn(cluster), 4);
    await load.acknowledged(200);
    await cluster.kill('all');
    await cluster.restart('all');
    await cluster.waitUntil(isReady, waitTimeoutMs, 'a leader');
    await load.acknowledged(50);
    const tally = await load.stop();
    for (const { port } of cluster.addresses()) assert.deepEqual(await missingOn(port, tally), []);
  });
}
