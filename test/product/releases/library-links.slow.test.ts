/**
 * These tests come from release 7d4de23, and check that programs written for it work with the current package. Read
 * library-helpers.ts before changing them.
 */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClusterOptions, TransportKind } from '../../../src/core/control/index.js';
import { steadyTimeouts, steadyTiming } from '../../helpers/timing.js';
import {
  assertEqualLogs,
  type Cluster,
  leaderAfter,
  othersThan,
  startCluster,
  untilRole,
  withClient,
  write,
  writeWithRetry,
} from './library-helpers.js';

/** Matches the errors that a write may get instead of OK. */
const notAcknowledged = /UNCERTAIN|not leader/;

type Fact = readonly [
  fact: string,
  check: (cluster: Cluster) => Promise<void>,
  options?: ClusterOptions,
];

/**
 * The test cases, each with its title, its body and its cluster options. The partition tests wait for elections, so
 * they keep the short default election timeout. The tests of slow and lossy links need a longer one.
 */
const facts: readonly Fact[] = [
  [
    'an isolated leader acknowledges nothing and steps down, and the others elect a new one',
    isolateLeader,
  ],
  ['in a 2-3 partition of five nodes, only the majority accepts writes', splitFive, { nodes: 5 }],
  ['a follower cut off from the leader starts PreVote, and writes continue', cutLinkToFollower],
  ['an isolated node stays isolated after it or its peers restart', isolateAcrossRestarts],
  [
    'a cluster elects a leader and commits over links with 100 ms of delay',
    (cluster) => electOver(cluster, { delayMs: 100, jitterMs: 50 }),
    steadyTimeouts,
  ],
  [
    'a cluster elects a leader and commits over links that drop 30% of messages',
    (cluster) => electOver(cluster, { drop: 0.3 }),
    steadyTimeouts,
  ],
];

for (const transport of ['message-port', 'tcp'] as TransportKind[]) {
  for (const [fact, check, options] of facts) {
    test(`${transport}: ${fact}`, async () => {
      await using cluster = await startCluster({ port: 0, transport, ...options });
      await cluster.waitForReady();
      await check(cluster);
      await cluster.heal();
      assert.deepEqual(cluster.status().links, []);
      await assertEqualLogs(cluster);
    });
  }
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

async function cutLinkToFollower(cluster: Cluster): Promise<void> {
  const leader = await leaderAfter(cluster, null);
  const [deaf = ''] = othersThan(cluster, leader);
  await cluster.cut(leader, deaf, { oneWay: true });
  await untilRole(cluster, deaf, 'preCandidate');
  await writeWithRetry(cluster, 'key', 'value');
  assert.equal(cluster.status().links.length, 1);
}

async function isolateAcrossRestarts(cluster: Cluster): Promise<void> {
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

test('a new node does not inherit the link faults of a removed node with the same id', async () => {
  await using cluster = await startCluster({ ...steadyTiming, nodes: 4, port: 0 });
  await cluster.waitForReady();
  await cluster.isolate('n4');
  await cluster.remove('n4');
  assert.deepEqual(cluster.status().links, []);
  await cluster.add();
  await assertEqualLogs(cluster);
});

test('invalid cut, link, partition and isolate calls reject with an error code and change nothing', async () => {
  await using cluster = await startCluster({ port: 0 });
  await assert.rejects(cluster.cut('n1', 'n7'), { code: 'LETO_NO_SUCH_NODE' });
  await assert.rejects(cluster.cut('n1', 'n1'), { code: 'LETO_BAD_OPTION' });
  await assert.rejects(cluster.link('n1', 'n2', { drop: 2 }), { code: 'LETO_BAD_OPTION' });
  await assert.rejects(cluster.partition(['n1', 'n2', 'n3']), { code: 'LETO_BAD_OPTION' });
  await assert.rejects(cluster.isolate('all'), { code: 'LETO_NO_SUCH_NODE' });
  assert.deepEqual(cluster.status().links, []);
  assert.ok(!cluster.view().events.some(({ event }) => event === 'linkChanged'));
});
