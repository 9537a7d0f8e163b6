/**
 * The thread pool that runs one cluster's nodes. After the cluster closes, the pool is kept warm for a while, because a
 * test suite starts one cluster after another.
 *
 * Starting spare threads in advance would waste time and memory in a program that needs only one cluster.
 */

import type { MessagePort } from 'node:worker_threads';
import type { Piscina } from 'piscina';
import { fromErrorData, toErrorData } from '../../../core/base/index.ts';
import { nodesMax } from '../../../core/control/index.ts';
import { readDescriptorsMax } from '../../../node/platform/index.ts';
import { allDone } from '../all-done.ts';
import { loadPiscina } from '../load-packages.ts';
import { threadOptions } from './node-options.ts';
import type { Threads } from './threads.ts';

type PoolThreads = Omit<Threads, 'keeper' | 'relay'>;

const idlePoolsMax = 2;
/** How long an idle pool is kept for reuse. */
const idleMsMax = 5000;
/**
 * The size of V8's young generation in a node's thread (three semi-spaces). More would not help, as the log and keys
 * are long-lived anyway. With less, pipelined requests outlive collections, which costs a third of the throughput.
 */
const youngGenerationMiBMax = 48;

/** Pools kept for reuse, most recently released last. */
const idlePools: NodePool[] = [];

export class NodePool {
  readonly threads: Piscina;
  /** Encodes the script, thread count and limits. A pool is reused only for the same key. */
  readonly #key: string;
  #loaded: Promise<void> = Promise.resolve();
  #idleTimer: NodeJS.Timeout | undefined;

  private constructor(key: string, count: number, { resourceLimits }: PoolThreads) {
    this.#key = key;
    // Read the descriptor limit once here, so that each thread need not.
    readDescriptorsMax();
    this.threads = new (loadPiscina().Piscina)({
      ...threadOptions(),
      minThreads: count,
      maxThreads: nodesMax,
      concurrentTasksPerWorker: 1,
      idleTimeout: Number.POSITIVE_INFINITY,
      atomics: 'disabled',
      recordTiming: false,
      resourceLimits: { maxYoungGenerationSizeMb: youngGenerationMiBMax, ...resourceLimits },
    });
    // Only the MessagePorts of nodes and disks should keep the process alive, not the pool.
    unrefPool(this.threads);
    // Ignore thread errors here: `Incarnation` handles those of a node's thread, and idle threads do not matter.
    this.threads.on('error', () => {});
  }

  /**
   * Returns a pool for `count` nodes, reusing an idle one if possible. With `fastFailover`, a killed thread is replaced
   * only when a node needs it, because its start would compete with the election for the CPU.
   */
  static take(count: number, threads: PoolThreads, fastFailover = false): NodePool {
    const key = JSON.stringify([threads.node.href, count, threads.resourceLimits]);
    const at = idlePools.findLastIndex((pool) => pool.#key === key);
    const [idle] = at < 0 ? [] : idlePools.splice(at, 1);
    const pool = idle ?? new NodePool(key, count, threads);
    clearTimeout(pool.#idleTimer);
    pool.threads.options.minThreads = fastFailover ? 0 : count;
    pool.#loaded = pool.#load(threads, count);
    pool.#loaded.catch(() => {});
    return pool;
  }

  /**
   * Settles once the threads have loaded the node's code, or failed to. Wait for this before terminating a thread:
   * Node.js crashes the whole process if a thread is terminated while it loads modules.
   * @throws {LetoError} the first error of a thread
   */
  get loaded(): Promise<void> {
    return this.#loaded;
  }

  async #load({ node: file, onLoaded }: PoolThreads, count: number): Promise<void> {
    const options = { filename: file.href, name: 'loadNode' };
    const load = () => this.threads.run(onLoaded !== undefined, options);
    await allDone(Array.from({ length: count }, load)).catch((error) => {
      throw fromErrorData(toErrorData(error));
    });
  }

  /** Ends the threads. Must be called when no node runs in them. */
  async end(): Promise<void> {
    await this.#loaded.catch(() => {});
    await this.threads.destroy();
  }

  /** Keeps the threads for the next cluster. Must be called when no node runs in them. */
  async release(): Promise<void> {
    await this.#loaded.catch(() => {});
    this.#idleTimer = setTimeout(() => this.#endIdle(), idleMsMax);
    this.#idleTimer.unref();
    idlePools.push(this);
    const [oldest] = idlePools;
    if (oldest && idlePools.length > idlePoolsMax) oldest.#endIdle();
  }

  #endIdle(): void {
    clearTimeout(this.#idleTimer);
    idlePools.splice(idlePools.indexOf(this), 1);
    void this.end();
  }
}

/** Piscina's internal record of a thread, stored under a private symbol. */
interface ThreadRecord {
  readonly port?: MessagePort;
}

/**
 * Lets the process exit while tasks run. Piscina calls `ref` on a thread's port for every task and has no option to
 * prevent it, so `ref` is stubbed. If a later version moves the port, the process stays alive until the cluster closes.
 */
function unrefPool(pool: Piscina): void {
  pool.on('workerCreate', (thread: Record<symbol, ThreadRecord | undefined>) => {
    for (const key of Object.getOwnPropertySymbols(thread)) {
      const port = thread[key]?.port;
      if (!port) continue;
      port.unref();
      port.ref = () => {};
    }
  });
}
