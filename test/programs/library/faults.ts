/** Helpers for tests that inject faults through the library. */

import assert from 'node:assert/strict';
import type { Cluster } from '../../../src/programs/library/index.ts';
import { waitTimeoutMs as timeoutMs, write } from '../../engines/cluster/fault-cluster.ts';
import { shortPause } from '../../helpers/load.ts';
import { countRetry } from '../../helpers/retries.ts';

const attemptsMax = 2000;

/** Resolves with the id of the leader once a node other than `before` leads. If `before` is null, any leader will do. */
export async function leaderAfter(cluster: Cluster, before: string | null): Promise<string> {
  return (await cluster.waitForLeader({ timeoutMs, ...(before && { not: before }) })).id;
}

/** Writes to the current leader, and retries until it succeeds, because links may be slow or lossy. */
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
