/**
 * Runs `stress`: inserts entries, and verifies that all nodes are equal (verify.ts), again after a
 * restart and after the loss of a disk. Faults under load belong to run-check.ts.
 */

import { LetoError } from '../../core/base/index.ts';
import type { Address, Status } from '../../core/control/index.ts';
import { deleteFolder } from '../../node/platform/index.ts';
import { addressesOf, type ClusterUnderTest, untilReady } from './cluster-under-test.ts';
import { type Insertion, insertEntries, type StressOptions } from './insert-entries.ts';
import { NodeReader } from './node-reader.ts';
import type { StressProgress } from './stress-progress.ts';
import { type Verification, verify } from './verify.ts';

/** One phase of a stress run: what was done to the cluster, and how the nodes compared afterwards. */
export interface StressPhase extends Verification {
  /** What preceded this comparison of the nodes, such as "the inserts". The report prints "after the inserts". */
  readonly after: string;
}

export interface StressRun {
  /** The statistics of the insert phase. Null if that phase did not complete. */
  readonly insertion: Insertion | null;
  /** The phases in order. The run stops after the first phase in which the nodes differ. */
  readonly stages: readonly StressPhase[];
  /** Errors and crashes during the run. */
  readonly failures: readonly string[];
}

/**
 * Fills an empty cluster of at least three nodes and compares the nodes. Repeats the comparison
 * after a restart of all nodes, and after one of them has lost its disk, which deletes data. A
 * LetoError becomes a failure in the result. Rejects with the signal's reason when that aborts.
 */
export async function runStress(
  cluster: ClusterUnderTest,
  options: StressOptions,
  signal: AbortSignal,
  observe: (progress: StressProgress) => void,
): Promise<StressRun> {
  let insertion: Insertion | null = null;
  const stages: StressPhase[] = [];
  const failures: string[] = [];
  cluster.onEvent(({ event, text }) => {
    if (event === 'crashed') failures.push(text);
  });
  const begin = (step: string) => {
    signal.throwIfAborted();
    observe({ step, done: 0, total: 0 });
  };
  const areEqualAfter = async (after: string) => {
    const nodes = addressesOf(await untilReady(cluster, signal));
    const readers = nodes.map(({ id, address }) => new NodeReader(id, address, signal));
    try {
      const found = await verify(readers, options.entries, signal, observe);
      stages.push({ after, ...found });
      return found.differences.length === 0;
    } finally {
      for (const reader of readers) reader.close();
    }
  };

  try {
    begin('electing a leader');
    const addresses = leaderFirst(await untilReady(cluster, signal));
    insertion = await insertEntries(addresses, options, signal, observe);
    if (!(await areEqualAfter('the inserts'))) return { insertion, stages, failures };

    begin('restarting all nodes');
    await cluster.dispatch({ type: 'kill', target: 'all' });
    await cluster.dispatch({ type: 'restart', target: 'all' });
    if (!(await areEqualAfter('a restart of all nodes'))) return { insertion, stages, failures };

    begin('replacing a node that lost its disk');
    const { lost, added } = await loseDisk(cluster);
    await areEqualAfter(`${lost} lost its disk and ${added} took its place`);
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof LetoError)) throw error;
    failures.push(error.message);
  }
  return { insertion, stages, failures };
}

function leaderFirst(status: Status): Address[] {
  return addressesOf(status)
    .sort((a, b) => Number(b.id === status.leader) - Number(a.id === status.leader))
    .map(({ address }) => address);
}

/**
 * Kills a follower, removes it from the cluster, deletes its data and adds a new member in its place. The old id must
 * not be reused: that node has forgotten its vote, and could vote twice in a term (dissertation 3.8).
 * @throws {LetoError} LETO_NODE_STATE when there is no follower, or the old id came back
 */
async function loseDisk(
  cluster: ClusterUnderTest,
): Promise<{ readonly lost: string; readonly added: string }> {
  const before = await cluster.status();
  const victim = before.nodes.find(({ id }) => id !== before.leader);
  if (!victim)
    throw new LetoError(
      'LETO_NODE_STATE',
      'the cluster has no follower whose disk could be deleted',
    );
  await cluster.dispatch({ type: 'kill', target: victim.id });
  await cluster.dispatch({ type: 'remove', target: victim.id });
  await deleteFolder(victim.dataDir);
  await cluster.dispatch({ type: 'add', learner: false });
  const known = before.nodes.map(({ id }) => id);
  const added = (await cluster.status()).nodes.find(({ id }) => !known.includes(id));
  if (added) return { lost: victim.id, added: added.id };
  const message = `${victim.id} came back under its old id, although it lost its vote with its disk`;
  throw new LetoError('LETO_NODE_STATE', message);
}
