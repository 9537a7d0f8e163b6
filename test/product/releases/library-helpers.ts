/**
 * Helpers for the files library-*.test.ts. Those are the library tests of release 7d4de23, and
 * represent the programs written against it. They therefore keep that release's calls and load the
 * built package by name. Update an expected message when it is reworded, but never change a call.
 */

import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import type { Redis } from 'ioredis';
import { leaderOf } from '../../../src/core/control/index.ts';
import type * as library from '../../../src/programs/library/index.ts';
import { openClient, shortPause } from '../../helpers/load.ts';
import { countRetry } from '../../helpers/retries.ts';

/** The types come from the source, because the tests do not build the package's declarations. */
export const leto: typeof library = createRequire(import.meta.url)('leto-cluster');
export const { startCluster } = leto;
export type Cluster = library.Cluster;

export const waitTimeoutMs = 60_000;

/** Resolves with the leader's id once it differs from `before`. */
export async function leaderAfter(cluster: Cluster, before: string | null): Promise<string> {
  const id = () => leaderOf(cluster.view())?.id ?? before;
  await cluster.waitUntil(() => id() !== before, waitTimeoutMs, 'a leader');
  return id() ?? '';
}

export async function untilRole(cluster: Cluster, id: string, ...roles: string[]): Promise<void> {
  const role = () => cluster.status().nodes.find((node) => node.id === id)?.role ?? '';
  await cluster.waitUntil(() => roles.includes(role()), waitTimeoutMs, `${id} to be ${roles}`);
}

export function othersThan(cluster: Cluster, ...ids: readonly string[]): string[] {
  return cluster.status().nodes.flatMap(({ id }) => (ids.includes(id) ? [] : [id]));
}

export async function withClient<T>(
  cluster: Cluster,
  id: string,
  use: (client: Redis) => Promise<T>,
): Promise<T> {
  const client = openClient(cluster.addresses().find((node) => node.id === id)?.port ?? 0);
  await client.connect();
  try {
    return await use(client);
  } finally {
    client.disconnect();
  }
}

export async function write(cluster: Cluster, id: string, key: string, value: string) {
  await withClient(cluster, id, async (client) => {
    assert.equal(await client.set(key, value), 'OK');
  });
}

/**
 * Writes to the current leader, and retries until it succeeds, because links may be slow or lossy.
 */
export async function writeWithRetry(cluster: Cluster, key: string, value: string): Promise<void> {
  for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
    try {
      await write(cluster, await leaderAfter(cluster, null), key, value);
      return;
    } catch (error) {
      if (error instanceof assert.AssertionError) throw error;
      countRetry('a write was refused');
      await shortPause();
    }
  }
  assert.fail(`${key} is never written`);
}

const attemptsMax = 2000;

/** Asserts that all nodes eventually have the same log, fully committed and applied. */
export async function assertEqualLogs(cluster: Cluster): Promise<void> {
  await cluster.waitForReady(waitTimeoutMs);
  let logs = await logsOf(cluster);
  for (let attempt = 0; attempt < attemptsMax && new Set(logs).size > 1; attempt += 1) {
    await shortPause();
    logs = await logsOf(cluster);
  }
  for (const log of logs) assert.equal(log, logs[0]);
}

/** Returns each node's log as text, with one entry per line. */
function logsOf(cluster: Cluster): Promise<string[]> {
  const logOf = async (client: Redis) => {
    const entries = (await client.call('raft', 'log')) as unknown[][];
    return entries.map((entry) => entry.join(' ')).join('\n');
  };
  return Promise.all(cluster.addresses().map(({ id }) => withClient(cluster, id, logOf)));
}
