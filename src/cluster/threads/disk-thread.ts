/**
 * The threads of this process that hold the disks of nodes. Their own code is storage/disk-worker.ts, which
 * is loaded by URL.
 */

import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import { fromErrorData, LetoError, toErrorData } from '../../base/index.js';
import { threadOptions } from './node-options.js';

/** How many disks share a thread. While one of them syncs, the others wait. */
const disksMax = 8;
/** A disk needs nothing for longer than one write. V8 would take four times as much memory for it. */
const youngGenerationMiBMax = 12;
/** How long a thread without disks waits for the next cluster. */
const idleMsMax = 5000;

/** The threads that may get another disk. */
const threads = new Set<DiskThread>();

/** What a disk thread opens; it must match `DataOptions` in storage/data-folder.ts. */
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
 * A thread that holds disks of different clusters, so that the disks of one cluster sync at the same time.
 * It is never terminated, since that would crash the process while LevelDB works.
 */
export class DiskThread {
  readonly #url: URL;
  readonly #worker: Worker;
  readonly #end: Promise<LetoError>;
  /** The cluster of each disk. */
  readonly #clusterIds = new Set<string>();
  #idleTimer: NodeJS.Timeout | undefined;

  private constructor(url: URL, nodeId: string) {
    this.#url = url;
    // A profile shows the thread by the node that it was started for.
    const resourceLimits = { maxYoungGenerationSizeMb: youngGenerationMiBMax };
    this.#worker = new Worker(url, { ...threadOptions(), workerData: { nodeId }, resourceLimits });
    // The ports of its disks keep the process alive, if anything does.
    this.#worker.unref();
    this.#end = new Promise((resolve) => {
      this.#worker.once('error', (error) => resolve(fromErrorData(toErrorData(error))));
      this.#worker.once('exit', () => {
        threads.delete(this);
        resolve(new LetoError('LETO_DISK_FAILED', 'the disk thread ended; restart the node'));
      });
    });
    threads.add(this);
  }

  /** Opens a disk in a thread that has room, or in a new one. */
  static open(url: URL, options: DiskOptions): OpenedDisk {
    const { clusterId, nodeId } = options;
    const thread =
      [...threads].find((each) => each.#hasRoom(url, clusterId)) ?? new DiskThread(url, nodeId);
    clearTimeout(thread.#idleTimer);
    thread.#clusterIds.add(clusterId);
    const { port1, port2: port } = new MessageChannel();
    port1.once('close', () => thread.#release(clusterId));
    thread.#worker.postMessage({ type: 'open', port, options }, [port]);
    return { port: port1, threadEnd: thread.#end };
  }

  #hasRoom(url: URL, clusterId: string): boolean {
    const ids = this.#clusterIds;
    return this.#url.href === url.href && ids.size < disksMax && !ids.has(clusterId);
  }

  /** Makes room for another disk. The thread ends when nobody needs it for a while. */
  #release(clusterId: string): void {
    this.#clusterIds.delete(clusterId);
    if (this.#clusterIds.size > 0) return;
    this.#idleTimer = setTimeout(() => {
      threads.delete(this);
      this.#worker.postMessage({ type: 'end' });
    }, idleMsMax);
    this.#idleTimer.unref();
  }
}
