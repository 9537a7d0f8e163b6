/** Manages the worker thread that does the disk I/O of all nodes. It runs node/storage/disk-worker.ts. */

import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import { fromErrorData, LetoError, toErrorData } from '../../../core/base/index.js';
import { threadOptions } from './node-options.js';

/** The disk thread's objects live for only one write, so a quarter of V8's default young generation is enough. */
const youngGenerationMiBMax = 12;
/** How long the disk thread stays alive after the last node's storage closes, so that a new cluster can reuse it. */
const idleMsMax = 5000;

/** The running disk I/O threads that can take on another node's storage, by the URL of their script. */
const threads = new Map<string, DiskThread>();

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
}

/** The connection to one node's storage in the disk thread. */
interface OpenedDisk {
  /** Carries requests to a node's storage, and results back. It closes with the storage or the disk thread. */
  readonly port: MessagePort;
  /** Resolves with an error that describes why the disk thread ended. */
  readonly threadEnd: Promise<LetoError>;
}

/**
 * All disks share one thread, because it never blocks on fsync. The thread is never force-terminated, because that
 * would crash the process during a LevelDB operation.
 */
export class DiskThread {
  readonly #url: URL;
  readonly #worker: Worker;
  readonly #end: Promise<LetoError>;
  #diskCount = 0;
  #idleTimer: NodeJS.Timeout | undefined;

  private constructor(url: URL) {
    this.#url = url;
    const resourceLimits = { maxYoungGenerationSizeMb: youngGenerationMiBMax };
    // `workerData` labels the thread in profiles.
    this.#worker = new Worker(url, { ...threadOptions(), workerData: 'disk', resourceLimits });
    // Only the MessagePorts of open disks should keep the process alive.
    this.#worker.unref();
    this.#end = new Promise((resolve) => {
      this.#worker.once('error', (error) => resolve(fromErrorData(toErrorData(error))));
      this.#worker.once('exit', () => {
        this.#retire();
        resolve(new LetoError('LETO_DISK_FAILED', 'the disk thread ended; restart the node'));
      });
    });
    threads.set(url.href, this);
    this.#endWhenIdle();
  }

  /** Returns the disk I/O thread, starting it if needed. It exits once no node has used it for `idleMsMax`. */
  static start(url: URL): DiskThread {
    return threads.get(url.href) ?? new DiskThread(url);
  }

  static open(url: URL, options: DiskOptions): OpenedDisk {
    const thread = DiskThread.start(url);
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
      this.#retire();
      this.#worker.postMessage({ type: 'end' });
    }, idleMsMax);
    this.#idleTimer.unref();
  }

  #retire(): void {
    if (threads.get(this.#url.href) === this) threads.delete(this.#url.href);
  }
}
