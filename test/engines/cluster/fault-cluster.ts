/** Helpers that wait, write and compare logs, for tests that inject faults into a cluster. */

import assert from 'node:assert/strict';
import type { Redis } from 'ioredis';
import type { LocalCluster } from '../../../src/engines/cluster/index.ts';
import { leaderAfter } from '../../helpers/lasting-leader.ts';
import { openClient, shortPause } from '../../helpers/load.ts';

export const waitTimeoutMs = 60_000;

/** The engine's cluster or the library's. */
type AnyCluster = Pick<LocalCluster, 'view' | 'status' | 'waitForReady'>;

export function othersThan(cluster: AnyCluster, ...ids: readonly string[]): string[] {
  return cluster.status().nodes.flatMap(({ id }) => (ids.includes(id) ? [] : [id]));
}

export async function withClient<T>(
  cluster: AnyCluster,
  id: string,
  use: (client: Redis) => Promise<T>,
): Promise<T> {
  const client = openClient(cluster.view().nodes.find((node) => node.id === id)?.respPort ?? 0);
  await client.connect();
  try {
    return await use(client);
  } finally {
    client.disconnect();
  }
}

export async function write(cluster: AnyCluster, id: string, key: string, value: string) {
  await withClient(cluster, id, async (client) => {
    assert.equal(await client.set(key, value), 'OK');
  });
}

export async function writeToLeader(cluster: LocalCluster, key: string, value: string) {
  await write(cluster, await leaderAfter(cluster, null), key, value);
}

/** Waits until all nodes have the same log and have applied it; fails when they never do. */
export async function assertEqualLogs(cluster: AnyCluster): Promise<void> {
  await cluster.waitForReady(waitTimeoutMs);
  let logs = await logsOf(cluster);
  const endMs = performance.now() + waitTimeoutMs;
  while (new Set(logs).size > 1 && performance.now() < endMs) {
    await shortPause();
    logs = await logsOf(cluster);
  }
  for (const log of logs) assert.equal(log, logs[0]);
}

/** The log of each node, one entry per line. */
function logsOf(cluster: AnyCluster): Promise<string[]> {
  const logOf = async (client: Redis) => {
    const entries = (await client.call('raft', 'log')) as unknown[][];
    return entries.map((entry) => entry.join(' ')).join('\n');
  };
  return Promise.all(cluster.view().nodes.map(({ id }) => withClient(cluster, id, logOf)));
}
