/**
 * The thread of this process that holds the disks of all nodes. Its own code is node/storage/disk-worker.ts, which
 * is loaded by URL.
 */

import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import { fromErrorData, LetoError, toErrorData } from '../../../core/base/index.js';
import { threadOptions } from './node-options.js';

/** A disk needs nothing for longer than one write. V8 would take four times as much memory for it. */
const youngGenerationMiBMax = 12;
/** How long a thread without disks waits for the next cluster. */
const idleMsMax = 5000;

/** The thread that takes further disks, by the URL of its code. */
const threads = new Map<string, DiskThread>();

/** What a disk thread opens; it must match `DataOptions` in node/storage/data-folder.ts. */
export interface DiskOptions {
  readonly folder: string;
  readonly clusterId: string;
  readonly nodeId: string;
  readonly voters: readonly string[];
  /** The Raft addresses of the voters, by id. Set when no supervisor sends them to the node. */
  readonly addresses?: Readonly<Record<string, string>>;
  /** True when this node never had data. Otherwise an empty folder counts as damaged. */
  readonly isNew: boolean;
}

/** A disk in a thread. */
interface OpenedDisk {
  /** Carries commands to the disk and its reports. It closes when the disk is closed, or its thread ends. */
  readonly port: MessagePort;
  /** Resolves to the reason once the thread has ended. */
  readonly threadEnd: Promise<LetoError>;
}

/**
 * It never waits for a sync, so all disks can share it.
 * It is never terminated, since that would crash the process while LevelDB works.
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
    // A profile names the thread by its `workerData`.
    this.#worker = new Worker(url, { ...threadOptions(), workerData: 'disk', resourceLimits });
    // The ports of its disks keep the process alive, if anything does.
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

  /** Starts the thread, unless it runs. It ends again if no disk is opened. */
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
