/** Brings a cluster back to a clean state between two tests. */

import { LetoError, thrownMessage } from '../../core/base/index.ts';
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
import { answerMsMax, withConnection } from './node-connection.ts';

const retryMs = 20;
/** The share of the remaining time for which a reset waits for clients, so that one that never stops cannot fail it. */
const drainShare = 0.5;
/** After this long, a node may have stopped reading a client's backlog, which it cannot tell from a client that never stops. */
const wholeDrainMsMax = 5000;

/** @throws {LetoError} LETO_TIMED_OUT, LETO_NODE_STATE, LETO_CLUSTER_GONE, or what keeps a node from starting */
export async function resetCluster(
  cluster: TestCluster,
  access: ClientAccess,
  timeoutMs: number,
): Promise<void> {
  const reset = new Reset(cluster, access, timeoutMs);
  let timer: NodeJS.Timeout | undefined;
  // Some steps, such as the restart of a node, have no time limit of their own.
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(reset.giveUp()), Math.min(timeoutMs, timeoutMsMax));
  });
  await Promise.race([reset.run(), late]).finally(() => clearTimeout(timer));
}

export function warnOfOtherUsers(name: string): void {
  process.emitWarning(
    `reset() ends the faults and deletes the keys of the cluster ${name}, but another process or thread is connected ` +
      'to it; run the test files one after another (fileParallelism: false in Vitest, maxWorkers: 1 in Jest), ' +
      'or give each worker its own cluster',
    'LetoWarning',
  );
}

class Reset {
  readonly #cluster: TestCluster;
  readonly #access: ClientAccess;
  readonly #timeoutMs: number;
  readonly #deadlineMs: number;
  /** For each node, what it has not done yet, or why it could not. */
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
    await this.#step((ms) => this.#drain(ms * drainShare));
    const leader = leaderOf(cluster.board.view);
    const isEmpty = await this.#onEachNode(problem, async (node, ms) => {
      if (node.id === leader?.id)
        await withConnection(node, this.#access, ms, (ask) => ask('flushall'));
    });
    if (!leader || !isEmpty || !isRestored) return false;
    await this.#step((ms) => cluster.waitForReady(ms));
    if (!isSupported(cluster.board.view, 'snapshot')) return true;
    // Otherwise a node that a later test restarts would apply the commands of all earlier tests again.
    return this.#onEachNode('has not taken its snapshot', ({ id }) =>
      cluster.dispatchFault({ type: 'snapshot', target: id }),
    );
  }

  /** Waits for the commands that clients have sent, and warns if some may be left. */
  async #drain(msMax: number): Promise<void> {
    const deadlineMs = performance.now() + wholeDrainMsMax;
    const drained = this.#cluster.drainClients().then(() => performance.now() < deadlineMs);
    if (await Promise.race([drained, delay(Math.min(msMax, timeoutMsMax))])) return;
    process.emitWarning(
      'reset() may not have waited for all commands of a busy client, so its writes may appear in the next test; ' +
        'stop your application, and await its commands, at the end of each test',
      'LetoWarning',
    );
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

function isReadyOrCrashed(view: ClusterView): boolean {
  return isReady(view) || view.nodes.some(({ state }) => state === 'dead');
}
