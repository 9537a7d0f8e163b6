/** Writes continue while leaders are repeatedly killed or stopped. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isReady } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { leaderIn, missingOn, WriteLoad } from '../../helpers/load.ts';
import { clusterPorts } from '../../helpers/ports.ts';
import { steadyTiming } from '../../helpers/timing.ts';
import { testKilledLeaders, testKillOfAll } from './kills.ts';

const waitTimeoutMs = 60_000;

// Pass no timing options, so this run uses the default election timeouts, by which followers notice the dead leader.
testKilledLeaders('message-port', 20, {});
testKilledLeaders('tcp', 20);
testKillOfAll('tcp');

test('repeatedly stopping the leader gracefully under load leaves no write with an unknown outcome (Raft dissertation, 3.10)', async () => {
  await using cluster = await LocalCluster.start({ ...steadyTiming, ...(await clusterPorts()) });
  await cluster.waitForReady();
  const load = new WriteLoad(leaderIn(cluster), 4);
  for (let round = 0; round < 10; round += 1) {
    await load.acknowledged(20);
    const leader = await leaderAfter(cluster, null);
    await cluster.stop(leader);
    await load.acknowledged(20);
    await cluster.restart(leader);
    await cluster.waitUntil(isReady, waitTimeoutMs, `${leader} to catch up`);
  }
  const tally = await load.stop();
  assert.equal(tally.unknown, 0);
  for (const { port } of cluster.addresses()) assert.deepEqual(await missingOn(port, tally), []);
});
