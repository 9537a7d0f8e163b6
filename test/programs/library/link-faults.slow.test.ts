/** Link faults between real nodes, over both transports. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterOptions, TransportKind } from '../../../src/core/control/index.ts';
import { type Cluster, startCluster } from '../../../src/programs/library/index.ts';
import {
  assertEqualLogs,
  othersThan,
  waitTimeoutMs,
  withClient,
  write,
} from '../../engines/cluster/fault-cluster.ts';
import { quickElections, steadyTimeouts, steadyTiming } from '../../helpers/timing.ts';
import { leaderAfter, writeWithRetry } from './faults.ts';

/** It may say why; it must not say OK. */
const notAcknowledged = /UNCERTAIN|not leader/;

type Fact = readonly [
  fact: string,
  check: (cluster: Cluster) => Promise<void>,
  options?: ClusterOptions,
];

/** Partitions end only by election timeouts, so they keep the short default. Slow and lossy links need longer ones. */
const facts: readonly Fact[] = [
  ['an isolated leader acknowledges nothing and steps down, and the others go on', isolateLeader],
  ['of five nodes in groups of 2 and 3 only the three go on', splitFive, { nodes: 5 }],
  ['a follower that hears no leader asks for votes, and the others go on', deafenFollower],
  ['an isolated node stays isolated when it or the others restart', isolateThroughRestarts],
  [
    'over links that take 100 ms and more a leader is elected, and commits',
    (cluster) => electOver(cluster, { delayMs: 100, jitterMs: 50 }),
    steadyTimeouts,
  ],
  [
    'over links that lose three messages of ten a leader is elected, and commits',
    (cluster) => electOver(cluster, { drop: 0.3 }),
    steadyTimeouts,
  ],
];

for (const transport of ['message-port', 'tcp'] as TransportKind[]) {
  for (const [fact, check, options] of facts) {
    test(`${transport}: ${fact}`, async () => {
      await using cluster = await startCluster({
        ...quickElections,
        follower: 'error',
        transport,
        ...options,
      });
      await cluster.waitForReady();
      await check(cluster);
      await cluster.heal();
      assert.deepEqual(cluster.status().links, []);
      await assertEqualLogs(cluster);
    });
  }
}

function untilRole(cluster: Cluster, id: string, ...roles: string[]): Promise<void> {
  const hasRole = () => roles.includes(cluster.node(id).status().role ?? '');
  return cluster.waitFor(hasRole, { timeoutMs: waitTimeoutMs, what: `${id} to be ${roles}` });
}

async function isolateLeader(cluster: Cluster): Promise<void> {
  const old = await leaderAfter(cluster, null);
  await cluster.isolate('leader');
  await withClient(cluster, old, (client) =>
    Promise.all([
      assert.rejects(client.set('key', 'of the old'), notAcknowledged),
      assert.rejects(client.get('key'), notAcknowledged),
    ]),
  );
  await untilRole(cluster, old, 'follower', 'preCandidate');
  await write(cluster, await leaderAfter(cluster, old), 'key', 'of the next');
  await cluster.heal();
  await cluster.waitForReady();
  assert.equal(await withClient(cluster, old, (client) => client.get('key')), 'of the next');
}

async function splitFive(cluster: Cluster): Promise<void> {
  const old = await leaderAfter(cluster, null);
  const [friend = ''] = othersThan(cluster, old);
  await cluster.partition([old, friend]);
  assert.equal(cluster.status().links.length, 12);
  await withClient(cluster, old, (client) =>
    assert.rejects(client.set('key', 'of the two'), notAcknowledged),
  );
  const next = await leaderAfter(cluster, old);
  assert.ok(othersThan(cluster, old, friend).includes(next));
  await write(cluster, next, 'key', 'of the three');
  await cluster.heal();
  await cluster.waitForReady();
  assert.equal(await withClient(cluster, friend, (client) => client.get('key')), 'of the three');
}

async function deafenFollower(cluster: Cluster): Promise<void> {
  const leader = await leaderAfter(cluster, null);
  const [deaf = ''] = othersThan(cluster, leader);
  await cluster.cut(leader, deaf, { oneWay: true });
  await untilRole(cluster, deaf, 'preCandidate');
  await writeWithRetry(cluster, 'key', 'value');
  assert.equal(cluster.status().links.length, 1);
}

async function isolateThroughRestarts(cluster: Cluster): Promise<void> {
  await cluster.isolate('n2');
  await cluster.kill('n2');
  await cluster.restart('n2');
  await untilRole(cluster, 'n2', 'preCandidate');
  await cluster.kill('n1');
  await cluster.kill('n3');
  await cluster.restart('all');
  await leaderAfter(cluster, null);
  await untilRole(cluster, 'n2', 'preCandidate');
}

async function electOver(cluster: Cluster, fault: Parameters<Cluster['link']>[2]): Promise<void> {
  await cluster.link('n1', 'n2', fault);
  await cluster.link('n1', 'n3', fault);
  await cluster.link('n2', 'n3', fault);
  const old = await leaderAfter(cluster, null);
  await cluster.kill(old);
  await leaderAfter(cluster, old);
  await writeWithRetry(cluster, 'key', 'value');
  await cluster.restart(old);
  await assertEqualLogs(cluster);
}

test('a node that is added under the id of an isolated and removed one has no link faults', async () => {
  await using cluster = await startCluster({ ...steadyTiming, nodes: 4, port: 0 });
  await cluster.waitForReady();
  await cluster.isolate('n4');
  await cluster.remove('n4');
  assert.deepEqual(cluster.status().links, []);
  await cluster.add();
  await assertEqualLogs(cluster);
});

test('bad links are refused with a code, and change nothing', async () => {
  await using cluster = await startCluster(quickElections);
  await assert.rejects(cluster.cut('n1', 'n7'), { code: 'LETO_NO_SUCH_NODE' });
  await assert.rejects(cluster.cut('n1', 'n1'), { code: 'LETO_BAD_OPTION' });
  await assert.rejects(cluster.link('n1', 'n2', { drop: 2 }), { code: 'LETO_BAD_OPTION' });
  await assert.rejects(cluster.partition(['n1', 'n2', 'n3']), { code: 'LETO_BAD_OPTION' });
  await assert.rejects(cluster.isolate('all'), { code: 'LETO_NO_SUCH_NODE' });
  assert.deepEqual(cluster.status().links, []);
  assert.ok(!cluster.view().events.some(({ event }) => event === 'linkChanged'));
});
