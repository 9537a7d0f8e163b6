/**
 * The threads that run the nodes of one cluster at a time. They stay for a while when it is closed, with
 * the code of the nodes loaded, since a test suite starts one cluster after the other.
 */

import type { Piscina } from 'piscina';
import { fromErrorData, toErrorData } from '../../../core/base/index.js';
import { nodesMax } from '../../../core/control/index.js';
import { readDescriptorsMax } from '../../../node/platform/index.js';
import { loadPiscina } from '../load-packages.js';
import { threadOptions } from './node-options.js';
import type { Threads } from './threads.js';

type PoolThreads = Omit<Threads, 'keeper'>;

import { letProcessEndDespite } from './unref-pool.js';

/** How many pools wait for a cluster at a time. */
const idlePoolsMax = 2;
/** How long a pool waits for a cluster. */
const idleMsMax = 5000;
/**
 * V8 makes new objects in a third of this. What should survive there is the log and the keys, which more room would
 * only keep for longer. With less the requests of long pipelines survive too, which costs a third of the throughput.
 */
const youngGenerationMiBMax = 48;

/** The pools that wait, the latest one last. */
const idlePools: NodePool[] = [];

export class NodePool {
  readonly threads: Piscina;
  /** Tells apart pools that can't stand in for each other. */
  readonly #key: string;
  #loaded: Promise<void> = Promise.resolve();
  #idleTimer: NodeJS.Timeout | undefined;

  private constructor(key: string, count: number, { resourceLimits }: PoolThreads) {
    this.#key = key;
    // Read once, for all threads.
    readDescriptorsMax();
    this.threads = new (loadPiscina().Piscina)({
      ...threadOptions(),
      minThreads: count,
      maxThreads: nodesMax,
      concurrentTasksPerWorker: 1,
      idleTimeout: Number.POSITIVE_INFINITY,
      atomics: 'disabled',
      resourceLimits: { maxYoungGenerationSizeMb: youngGenerationMiBMax, ...resourceLimits },
    });
    // The ports of the nodes and disks keep the process alive, if anything does.
    letProcessEndDespite(this.threads);
    // The life that a thread serves notices its end. A thread without a task serves none.
    this.threads.on('error', () => {});
  }

  /** Returns the pool of a closed cluster, or else a new one, for a cluster that starts `count` nodes. */
  static take(count: number, threads: PoolThreads): NodePool {
    const key = JSON.stringify([threads.node.href, count, threads.resourceLimits]);
    const at = idlePools.findLastIndex((pool) => pool.#key === key);
    const [idle] = at < 0 ? [] : idlePools.splice(at, 1);
    const pool = idle ?? new NodePool(key, count, threads);
    clearTimeout(pool.#idleTimer);
    pool.#loaded = pool.#load(threads, count);
    pool.#loaded.catch(() => {});
    return pool;
  }

  /**
   * Settles once the threads have loaded the code of a node, or failed to. No thread may be ended before,
   * since Node ends the whole process when a thread is terminated while it loads modules.
   * @throws {LetoError} the first error of a thread
   */
  get loaded(): Promise<void> {
    return this.#loaded;
  }

  async #load({ node: file, onLoaded }: PoolThreads, count: number): Promise<void> {
    const options = { filename: file.href, name: 'loadNode' };
    const loads = await Promise.allSettled(
      Array.from({ length: count }, () => this.threads.run(onLoaded !== undefined, options)),
    );
    for (const load of loads) {
      if (load.status === 'rejected') throw fromErrorData(toErrorData(load.reason));
    }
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
