/** Writes continue while leaders are repeatedly killed or stopped. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isReady } from '../../../src/core/control/index.js';
import { LocalCluster } from '../../../src/engines/cluster/index.js';
import { leaderAfter } from '../../helpers/lasting-leader.js';
import { leaderIn, missingOn, WriteLoad } from '../../helpers/load.js';
import { clusterPorts } from '../../helpers/ports.js';
import { steadyTiming } from '../../helpers/timing.js';
import { testKilledLeaders, testKillOfAll } from './kills.js';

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
