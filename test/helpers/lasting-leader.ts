/** Waits for the leader of a cluster, and checks that it lasts. */

import { leaderOf } from '../../src/core/control/index.js';
import type { LocalCluster } from '../../src/engines/cluster/index.js';
import { countRetry } from './retries.js';

const patienceMs = 60_000;
const attemptsMax = 5;

/** Resolves with the id of the leader, once it is not `before`; null waits for any leader. */
export async function leaderAfter(cluster: LocalCluster, before: string | null): Promise<string> {
  const id = () => leaderOf(cluster.view())?.id ?? before;
  await cluster.waitUntil(() => id() !== before, patienceMs, 'a leader');
  return id() ?? '';
}

/**
 * Calls `act` with the port of the leader, and rejects unless the term stays what it was. Another program
 * may have held up the leader, so there are a few attempts: what `act` itself does to a term it does each
 * time.
 */
export async function keepsTerm(
  cluster: LocalCluster,
  act: (leaderPort: number) => Promise<void>,
): Promise<void> {
  for (let attempt = 1; ; attempt += 1) {
    await cluster.waitForReady(patienceMs);
    const { term, leader, nodes } = cluster.status();
    const port = nodes.find(({ id }) => id === leader)?.respPort ?? 0;
    const failure = await act(port).then(
      () => null,
      (error: unknown) => ({ error }),
    );
    await cluster.waitForReady(patienceMs);
    if (cluster.status().term === term) {
      if (failure) throw failure.error;
      return;
    }
    if (attempt === attemptsMax)
      throw new Error(`the term rose in each of ${attemptsMax} attempts`);
    countRetry('the term rose');
  }
}
