/**
 * Manages the worker threads that do the disk I/O of the nodes. They run node/storage/disk-worker.ts.
 *
 * If the node's thread held the database itself, it would have to close the database before each kill, which would no
 * longer be a real kill. If the main thread held the database, a slow disk would freeze the UI.
 *
 * Every write goes through the disk thread, whether or not a disk fault has been injected. Injected faults therefore
 * test the code that normally runs, and a slow disk never delays a heartbeat.
 */

import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import { fromErrorData, LetoError, toErrorData } from '../../../core/base/index.ts';
import type { LoginChoice } from '../../../core/control/index.ts';
import { flushingThreadsMax } from '../descriptor-need.ts';
import { threadOptions } from './node-options.ts';

/** The disk thread's objects live for only one write, so a quarter of V8's default young generation is enough. */
const youngGenerationMiBMax = 12;
/** How long the disk thread stays alive after the last node's storage closes, so that a new cluster can reuse it. */
const idleMsMax = 5000;

const threads = new Set<DiskThread>();

/** The options for opening one node's storage. They must match `DataOptions` in node/storage/data-folder.ts. */
export interface DiskOptions {
  readonly folder: string;
  readonly clusterId: string;
  readonly nodeId: string;
  readonly voters: readonly string[];
  /** The voters' Raft addresses, by id. Omitted if all nodes share a process: its main thread sends them later. */
  readonly addresses?: Readonly<Record<string, string>>;
  /** True when this node never had data. Otherwise an empty folder counts as damaged. */
  readonly isNew: boolean;
  /** What the node will ask of its clients. Absent if the data is not opened to serve any. */
  readonly login?: LoginChoice;
  /** False for data that is deleted when the cluster stops, and so need not reach the device. */
  readonly flush?: boolean;
}

/** The connection to one node's storage in the disk thread. */
interface OpenedDisk {
  /** Carries requests to a node's storage, and results back. It closes with the storage or the disk thread. */
  readonly port: MessagePort;
  /** Resolves with an error that describes why the disk thread ended. */
  readonly threadEnd: Promise<LetoError>;
}

/**
 * A flush blocks its thread, so each disk that flushes has a thread to itself, as far as the limit on open files allows.
 * All others share one. A thread is never force-terminated, because that would crash the process during a LevelDB
 * operation.
 */
export class DiskThread {
  readonly #url: URL;
  readonly #flush: boolean;
  readonly #worker: Worker;
  readonly #end: Promise<LetoError>;
  #diskCount = 0;
  #idleTimer: NodeJS.Timeout | undefined;

  private constructor(url: URL, flush: boolean) {
    this.#url = url;
    this.#flush = flush;
    const resourceLimits = { maxYoungGenerationSizeMb: youngGenerationMiBMax };
    const workerData = flush ? 'disk' : 'temporary disks';
    this.#worker = new Worker(url, { ...threadOptions(), workerData, resourceLimits });
    // Only the MessagePorts of open disks should keep the process alive.
    this.#worker.unref();
    this.#end = new Promise((resolve) => {
      this.#worker.once('error', (error) => resolve(fromErrorData(toErrorData(error))));
      this.#worker.once('exit', () => {
        threads.delete(this);
        resolve(new LetoError('LETO_DISK_FAILED', 'the disk thread ended; restart the node'));
      });
    });
    threads.add(this);
    this.#endWhenIdle();
  }

  /** Returns a thread for one more disk, starting it if needed. It exits once no node has used it for `idleMsMax`. */
  static start(url: URL, flush = true): DiskThread {
    const fitting = [...threads].filter(
      (each) => each.#url.href === url.href && each.#flush === flush,
    );
    const [leastUsed] = fitting.sort((a, b) => a.#diskCount - b.#diskCount);
    const mayAdd = flush && fitting.length < flushingThreadsMax();
    if (!leastUsed || (leastUsed.#diskCount > 0 && mayAdd)) return new DiskThread(url, flush);
    return leastUsed;
  }

  static open(url: URL, options: DiskOptions): OpenedDisk {
    const thread = DiskThread.start(url, options.flush);
    clearTimeout(thread.#idleTimer);
    thread.#diskCount += 1;
    const { port1, port2: port } = new MessageChannel();
    port1.once('close', () => thread.#release());
    thread.#worker.postMessage({ type: 'open', port, options }, [port]);
    return { port: port1, threadEnd: thread.#end };
  }

  #release(): void {
    this.#diskCount -= 1;
    if (this.#diskCount === 0) this.#endWhenIdle();
  }

  #endWhenIdle(): void {
    this.#idleTimer = setTimeout(() => {
      threads.delete(this);
      this.#worker.postMessage({ type: 'end' });
    }, idleMsMax);
    this.#idleTimer.unref();
  }
}
