/** Brings a cluster back to a clean state between two tests. */

import { badOption, LetoError, thrownMessage } from '../../core/base/index.ts';
import {
  type ClientAccess,
  type ClusterView,
  isReady,
  isSupported,
  leaderOf,
  type NodeView,
  whyNotReady,
} from '../../core/control/index.ts';
import { delay, type TestCluster, timeoutMsMax } from '../../engines/cluster/index.ts';
import { ConnectionClosed } from '../../node/client/index.ts';
import { type Ask, answerMsMax, withConnection } from './node-connection.ts';

const retryMs = 20;
/** How long an earlier test file has to disconnect. */
const leaveMsMax = 2000;
/** After this long, a node may have stopped reading a client's backlog, which it cannot tell from a client that never stops. */
const wholeDrainMsMax = 5000;

const busyClient =
  'the commands of a busy client have not all run, and would write into the next test; ' +
  'stop your application, and await its commands, at the end of each test';

/**
 * @throws {LetoError} LETO_BAD_OPTION and LETO_FAULT_MISSED before anything is changed; LETO_TIMED_OUT, LETO_NODE_STATE,
 * LETO_CLUSTER_GONE, or what keeps a node from starting
 */
export async function resetCluster(
  cluster: TestCluster,
  access: ClientAccess,
  timeoutMs: number,
): Promise<void> {
  if (!cluster.isTemporary && !cluster.isStartedByTest) throw durableError(cluster);
  const reset = new Reset(cluster, access, timeoutMs);
  let timer: NodeJS.Timeout | undefined;
  // Some steps, such as the restart of a node, have no time limit of their own.
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(reset.giveUp()), Math.min(timeoutMs, timeoutMsMax));
  });
  await Promise.race([reset.run(), late]).finally(() => clearTimeout(timer));
}

function durableError({ board, dataDir }: TestCluster): LetoError {
  return badOption(
    `reset() would delete all keys of the cluster ${board.view.cluster}, which no test has started and which keeps its ` +
      `data in ${dataDir}; start a cluster for the tests with startCluster({ name }), or one without a data folder ` +
      'from the command line, and pass that name to connectCluster',
  );
}

function overlapError({ board }: TestCluster): LetoError {
  return new LetoError(
    'LETO_FAULT_MISSED',
    `reset() would end the faults and delete the keys of the cluster ${board.view.cluster}, to which another process or thread ` +
      'is connected; close each result of connectCluster(), and run the test files one after another (fileParallelism: false in Vitest, maxWorkers: 1 in Jest), ' +
      'or give each worker its own cluster',
  );
}

class Reset {
  readonly #cluster: TestCluster;
  readonly #access: ClientAccess;
  readonly #timeoutMs: number;
  readonly #deadlineMs: number;
  /** For each node, and for the clients, what has not happened yet, or why it could not. */
  readonly #obstacles = new Map<string, string>();
  /** Set once the time is up. No step begins after that, because it would hit the next test. */
  #timeout: LetoError | null = null;

  constructor(cluster: TestCluster, access: ClientAccess, timeoutMs: number) {
    this.#cluster = cluster;
    this.#access = access;
    this.#timeoutMs = timeoutMs;
    this.#deadlineMs = performance.now() + timeoutMs;
  }

  async run(): Promise<void> {
    const isAlone = await this.#step((ms) => this.#cluster.isAlone(Math.min(leaveMsMax, ms / 2)));
    if (!isAlone) throw overlapError(this.#cluster);
    // The faults of the last test may still cost a leader its term, or crash a node whose write was failing.
    while (!(await this.#attempt())) await delay(retryMs);
  }

  /** Returns the error for a timeout, which names the nodes that are in the way. */
  giveUp(): LetoError {
    const { view } = this.#cluster.board;
    const stopped = view.nodes.filter(({ state }) => state !== 'running');
    const reasons = new Set([
      ...whyNotReady(view, leaderOf(view)?.report?.commitIndex),
      ...stopped.map(({ id, state, error }) => error ?? `${id} is ${state}`),
      ...this.#obstacles.values(),
    ]);
    const why = [...reasons].join('; ') || 'the cluster needs more time; raise timeoutMs';
    const message = `the cluster cannot be reset within ${this.#timeoutMs / 1000} s: ${why}`;
    this.#timeout ??= new LetoError('LETO_TIMED_OUT', message);
    return this.#timeout;
  }

  async #attempt(): Promise<boolean> {
    const cluster = this.#cluster;
    await this.#step(() => cluster.endFaults());
    // This comes before the wait, because Redis's replicas and Sentinels are clients too, and may have been locked out.
    const isRestored = await this.#step(() => cluster.restoreDefaultUser());
    await this.#step((ms) => cluster.waitUntil(isReadyOrCrashed, ms, 'the cluster to be ready'));
    if (!isReady(cluster.board.view)) return false;
    const problem = 'has not been emptied';
    if (!(await this.#onEachNode(problem, (node) => this.#unpause(node)))) return false;
    // Otherwise the writes that a fault has held up would run after FLUSHALL, and appear in the next test.
    await this.#drain();
    const leader = leaderOf(cluster.board.view);
    const isEmpty = await this.#onEachNode(problem, async (node, ms) => {
      const isLeader = node.id === leader?.id;
      if (isLeader) await withConnection(node, this.#access, ms, flush);
      await this.#step(() => cluster.clearNode(node.id, isLeader));
    });
    if (!leader || !isEmpty || !isRestored) return false;
    await this.#step((ms) => cluster.waitForReady(ms));
    if (!isSupported(cluster.board.view, 'snapshot')) return true;
    // Otherwise a node that a later test restarts would apply the commands of all earlier tests again.
    return this.#onEachNode('has not taken its snapshot', ({ id }) =>
      cluster.dispatchFault({ type: 'snapshot', target: id }),
    );
  }

  /** Waits for the commands that clients have sent. Only a round that ends in time proves that none are left. */
  async #drain(): Promise<void> {
    this.#obstacles.set('clients', busyClient);
    let deadlineMs: number;
    do {
      deadlineMs = performance.now() + wholeDrainMsMax;
      await this.#step(() => this.#cluster.drainClients());
    } while (performance.now() >= deadlineMs);
    this.#obstacles.delete('clients');
  }

  /** Runs `work` with the time that is left. */
  async #step<T>(work: (msLeft: number) => Promise<T>): Promise<T> {
    if (this.#timeout) throw this.#timeout;
    const msLeft = Math.max(1, Math.ceil(this.#deadlineMs - performance.now()));
    return work(msLeft).catch((error) => {
      const isLate =
        error?.code === 'LETO_TIMED_OUT' && performance.now() + retryMs > this.#deadlineMs;
      throw isLate ? this.giveUp() : error;
    });
  }

  /** Resolves with true if `work` succeeded on all nodes. Until then, `problem` follows the node's id in a timeout. */
  async #onEachNode(
    problem: string,
    work: (node: NodeView, msLeft: number) => Promise<unknown>,
  ): Promise<boolean> {
    const attempt = async (node: NodeView, msLeft: number) => {
      const obstacle = `${node.id} ${problem}`;
      if (!this.#obstacles.has(node.id)) this.#obstacles.set(node.id, obstacle);
      try {
        await work(node, msLeft);
        this.#obstacles.delete(node.id);
        return true;
      } catch (error) {
        this.#obstacles.set(node.id, `${obstacle} (${thrownMessage(error)})`);
        return false;
      }
    };
    const { nodes } = this.#cluster.board.view;
    const results = await this.#step((ms) => Promise.all(nodes.map((node) => attempt(node, ms))));
    return results.every(Boolean);
  }

  /** Ends the faults that a test injects with commands. */
  async #unpause(node: NodeView): Promise<void> {
    // Only a restart ends CLIENT PAUSE ALL, which holds CLIENT UNPAUSE too, or a script that Redis cannot finish.
    await withConnection(node, this.#access, answerMsMax, (ask) => ask('client', 'unpause')).catch(
      async (error) => {
        if (error instanceof ConnectionClosed || thrownMessage(error).startsWith('BUSY'))
          await this.#step(() => this.#cluster.dispatchFault({ type: 'kill', target: node.id }));
        throw error;
      },
    );
  }
}

async function flush(ask: Ask): Promise<void> {
  await ask('flushall');
  await ask('script', 'flush');
}

function isReadyOrCrashed(view: ClusterView): boolean {
  return isReady(view) || view.nodes.some(({ state }) => state === 'dead');
}
