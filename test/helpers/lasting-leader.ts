/** Waits for the leader of a cluster, and checks that an action does not cause an election. */

import { leaderOf } from '../../src/core/control/index.ts';
import type { LocalCluster } from '../../src/engines/cluster/index.ts';
import { countRetry } from './retries.ts';

const waitTimeoutMs = 60_000;
const attemptsMax = 5;

/** Resolves with the id of the leader once a node other than `before` leads. If `before` is null, any leader will do. */
export async function leaderAfter(cluster: LocalCluster, before: string | null): Promise<string> {
  const id = () => leaderOf(cluster.view())?.id ?? before;
  await cluster.waitUntil(() => id() !== before, waitTimeoutMs, 'a leader');
  return id() ?? '';
}

/**
 * Calls `act` with the leader's port, and rejects if the term changes. A busy machine can also
 * cause an election, so this makes several attempts: an election caused by `act` happens in every
 * one.
 */
export async function assertNoElection(
  cluster: LocalCluster,
  act: (leaderPort: number) => Promise<void>,
): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    await cluster.waitForReady(waitTimeoutMs);
    const { term, leader, nodes } = cluster.status();
    const port = nodes.find(({ id }) => id === leader)?.respPort ?? 0;
    const failure = await act(port).then(
      () => null,
      (error: unknown) => ({ error }),
    );
    await cluster.waitForReady(waitTimeoutMs);
    if (cluster.status().term === term) {
      if (failure) throw failure.error;
      return;
    }
    if (attempt === attemptsMax)
      throw new Error(`the term rose in each of ${attemptsMax} attempts`);
    countRetry('the term rose');
  }
}
