/**
 * Tests that a watcher, such as the terminal UI, sees the election timers of real nodes count down.
 */

import { test } from 'node:test';
import type { ClusterView } from '../../../src/core/control/index.ts';
import { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { othersThan, waitTimeoutMs } from './fault-cluster.ts';

/** Long enough that no election resets a timer before the test has seen it count down. */
const electionTimeoutMs = [30_000, 40_000] as const;
const lengthsMin = 6;

type Cause = (cluster: LocalCluster, leader: string, follower: string) => Promise<unknown>;

const causes: Readonly<Record<string, Cause>> = {
  'the leader is killed': (cluster, leader) => cluster.kill(leader),
  'the leader is paused': (cluster, leader) => cluster.pause(leader),
  'the leader is isolated': (cluster, leader) => cluster.isolate(leader),
  'the follower is isolated': (cluster, _, follower) => cluster.isolate(follower),
  'time is slowed down': (cluster) => cluster.speed(0.01),
};

for (const [name, cause] of Object.entries(causes)) {
  test(`a watch() subscriber sees a follower's election timer count down when ${name}`, async () => {
    await using cluster = await LocalCluster.start({ electionTimeoutMs, port: 0 });
    const leader = await leaderAfter(cluster, null);
    const [follower = ''] = othersThan(cluster, leader);
    cluster.watch(() => {}, undefined, 'changes');
    await cause(cluster, leader, follower);
    let lengths = new Set<number>();
    let drawnMs = 0;
    const hasRunDown = ({ nodes }: ClusterView) => {
      const timer = nodes.find(({ id }) => id === follower)?.report?.electionTimer;
      if (!timer) return false;
      // Each reset of the timer picks a new random timeout.
      if (timer.timeoutMs !== drawnMs) lengths = new Set();
      drawnMs = timer.timeoutMs;
      return lengths.add(timer.leftMs).size >= lengthsMin;
    };
    await cluster.waitUntil(hasRunDown, waitTimeoutMs, 'the timer to run down');
  });
}
