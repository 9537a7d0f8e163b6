/**
 * Runs `stress`: inserts entries, and verifies that all nodes are equal (verify.ts), again after a
 * restart and after the loss of a disk. Faults under load belong to run-check.ts.
 */

import { LetoError } from '../../core/base/index.js';
import type { Address, Status } from '../../core/control/index.js';
import { deleteFolder } from '../../node/platform/index.js';
import { addressesOf, type ClusterUnderTest, untilReady } from './cluster-under-test.js';
import { type Insertion, insertEntries, type StressOptions } from './insert-entries.js';
import { NodeReader } from './node-reader.js';
import type { StressProgress } from './stress-progress.js';
import { type Verification, verify } from './verify.js';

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
  const stress = new StressTest(cluster, options, signal, observe);
  const failures: string[] = [];
  cluster.onEvent(({ event, text }) => {
    if (event === 'crashed') failures.push(text);
  });
  try {
    await stress.run();
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof LetoError)) throw error;
    failures.push(error.message);
  }
  return { insertion: stress.insertion, stages: stress.stages, failures };
}

class StressTest {
  insertion: Insertion | null = null;
  readonly stages: StressPhase[] = [];
  readonly #cluster: ClusterUnderTest;
  readonly #options: StressOptions;
  readonly #signal: AbortSignal;
  readonly #observe: (progress: StressProgress) => void;

  constructor(
    cluster: ClusterUnderTest,
    options: StressOptions,
    signal: AbortSignal,
    observe: (progress: StressProgress) => void,
  ) {
    this.#cluster = cluster;
    this.#options = options;
    this.#signal = signal;
    this.#observe = observe;
  }

  async run(): Promise<void> {
    this.#begin('electing a leader');
    const addresses = leaderFirst(await untilReady(this.#cluster, this.#signal));
    this.insertion = await insertEntries(addresses, this.#options, this.#signal, this.#observe);
    if (!(await this.#verifyAfter('the inserts'))) return;
    this.#begin('restarting all nodes');
    await this.#cluster.dispatch({ type: 'kill', target: 'all' });
    await this.#cluster.dispatch({ type: 'restart', target: 'all' });
    if (!(await this.#verifyAfter('a restart of all nodes'))) return;
    this.#begin('replacing a node that lost its disk');
    const { lost, added } = await loseDisk(this.#cluster);
    await this.#verifyAfter(`${lost} lost its disk and ${added} took its place`);
  }

  #begin(step: string): void {
    this.#signal.throwIfAborted();
    this.#observe({ step, done: 0, total: 0 });
  }

  /** Compares the nodes' logs and keys, and records the result as a phase. Resolves with true if they match. */
  async #verifyAfter(after: string): Promise<boolean> {
    const nodes = addressesOf(await untilReady(this.#cluster, this.#signal));
    const readers = nodes.map(({ id, address }) => new NodeReader(id, address, this.#signal));
    try {
      const { entries } = this.#options;
      const found = await verify(readers, entries, this.#signal, this.#observe);
      this.stages.push({ after, ...found });
      return found.differences.length === 0;
    } finally {
      for (const reader of readers) reader.close();
    }
  }
}

function leaderFirst(status: Status): Address[] {
  const [leaders, others] = [true, false].map((leads) =>
    addressesOf(status).filter(({ id }) => (id === status.leader) === leads),
  );
  return [...(leaders ?? []), ...(others ?? [])].map(({ address }) => address);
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
