/** Tests what real nodes report to Redis clients about dead, paused or partitioned members. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import { startCluster } from '../../../src/programs/library/index.ts';
import { until } from '../../helpers/leto.ts';
import { endWithTest } from '../../helpers/resources.ts';
import { quickElections, steadyTiming } from '../../helpers/timing.ts';
import { missing, redisCli } from '../../helpers/tools.ts';

const skip = missing('redis-cli');

/** Resolves when every node in `ports` reports exactly the nodes in `down` as failed. */
function untilDown(ports: readonly number[], down: readonly number[]): Promise<void> {
  return until(async () => {
    const replies = await Promise.all(ports.map((port) => redisCli(port, 'cluster', 'nodes')));
    const failedIn = (reply: string) => [...reply.matchAll(/@(\d+) \S*fail /g)].map(([, at]) => at);
    return replies.every((reply) => String(failedIn(reply)) === String(down));
  });
}

for (const transport of ['message-port', 'tcp'] as const) {
  test(`${transport}: CLUSTER NODES flags a killed, paused or isolated node as failed until it recovers`, {
    skip,
  }, async (t) => {
    const cluster = await endWithTest(
      t,
      startCluster({ ...quickElections, follower: 'moved', transport }),
    );
    const [first, second, third] = ['n1', 'n2', 'n3'].map((id) => cluster.node(id));
    assert.ok(first && second && third);
    const faults = [
      [() => third.kill(), () => third.restart()],
      [() => third.pause(), () => third.resume()],
      [() => cluster.isolate(third.id), () => cluster.heal()],
    ] as const;
    for (const [fail, recover] of faults) {
      const { port } = third;
      await fail();
      await untilDown([first.port, second.port], [port]);
      await recover();
      await untilDown([first.port, second.port, third.port], []);
    }
  });
}

test('a leader blocked in DEBUG SLEEP is replaced, and CLUSTER FAILOVER FORCE works while the leader is dead', {
  skip,
}, async (t) => {
  const cluster = await endWithTest(t, startCluster({ ...quickElections, follower: 'moved' }));
  const sleeper = await cluster.leader();
  const slept = redisCli(sleeper.port, 'debug', 'sleep', '2');
  const next = await cluster.waitForLeader({ not: sleeper });
  assert.match(await slept, /^OK/);
  await cluster.waitForReady();
  await next.kill();
  await until(
    async () =>
      /^OK/.test(await redisCli(sleeper.port, 'cluster', 'failover', 'force')) ||
      /^master/.test(await redisCli(sleeper.port, 'role')),
  );
  assert.match(await redisCli(sleeper.port, 'role'), /^master/);
});

for (const cause of ['FAILOVER', 'SENTINEL FAILOVER', 'a graceful stop']) {
  test(`${cause} does not transfer leadership to a dead follower, even one with an up-to-date log`, {
    skip,
  }, async (t) => {
    const cluster = await endWithTest(
      t,
      startCluster({ ...steadyTiming, nodes: 5, follower: 'moved' }),
    );
    await cluster.transfer('n1');
    await cluster.waitForReady();
    const [leader, dead] = [cluster.node('n1'), cluster.node('n2')];
    const { port } = dead;
    await dead.kill();
    await untilDown([leader.port], [port]);
    // FAILOVER is refused in mode `moved`, which CLUSTER NODES needs.
    if (cause === 'FAILOVER') {
      const client = endWithTest(t, new Redis(leader.port, '127.0.0.1'));
      await client.call('raft', 'follower', 'proxy');
      assert.equal(await client.call('failover'), 'OK');
    } else if (cause === 'SENTINEL FAILOVER')
      assert.match(await redisCli(leader.port, 'sentinel', 'failover', 'mymaster'), /^OK/);
    else await leader.stop();
    await cluster.waitForLeader({ not: leader });
    const targets = () =>
      cluster
        .view()
        .events.flatMap((one) =>
          one.event === 'transferStarted' && one.node === 'n1' ? [one.target] : [],
        );
    await cluster.waitFor(() => targets().length > 0);
    assert.match(targets().join(), /^n[345]$/);
  });
}
