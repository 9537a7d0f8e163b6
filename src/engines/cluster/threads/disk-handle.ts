/** The main thread's handle to a node's storage, which runs in a disk thread (disk-thread.ts). */

import type { MessagePort } from 'node:worker_threads';
import {
  type ErrorData,
  fromErrorData,
  type LetoError,
  unreachable,
} from '../../../core/base/index.ts';
import type { DiskFault } from '../../../core/control/index.ts';
import { type DiskOptions, DiskThread } from './disk-thread.ts';

/** How long a kill or a stop waits for the node's last writes. A real device that hangs must not hold it up for ever. */
const quietMsMax = 5000;

/** A message from the disk thread. It must match `DiskReport` in node/storage/thread/disk-messages.ts. */
type FromDisk =
  | { readonly type: 'opened' }
  | { readonly type: 'faultObeyed' }
  | { readonly type: 'quiet' }
  | { readonly type: 'failed'; readonly error: ErrorData }
  | { readonly type: 'closed' };

/** The disk of one node. It outlives kills and restarts of the node. */
export class DiskHandle {
  readonly #port: MessagePort;
  readonly #opened: Promise<void>;
  readonly #closed: Promise<unknown>;
  /** Callbacks of `setFault` calls that the disk thread has not acknowledged yet, oldest first. */
  readonly #onFaultObeyed: (() => void)[] = [];
  /** The same for `nodeEnded`. */
  readonly #onQuiet: (() => void)[] = [];
  #hasFailed = false;

  constructor(url: URL, options: DiskOptions) {
    const { port, threadEnd } = DiskThread.open(url, options);
    this.#port = port;
    this.#closed = new Promise((resolve) => port.once('close', resolve));
    this.#opened = this.#untilOpened(threadEnd);
    this.#opened.catch(() => {});
  }

  /**
   * Resolves once the data is open.
   * @throws {LetoError} LETO_DATA_DAMAGED, LETO_DATA_FOREIGN, LETO_DATA_LOCKED,
   * LETO_DATA_UNWRITABLE, LETO_DISK_FAILED
   */
  get opened(): Promise<void> {
    return this.#opened;
  }

  /**
   * True once the disk has stopped confirming writes. Close it, and open the data with a new
   * handle.
   */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** Lets the process end while the disk is open. */
  unref(): void {
    this.#port.unref();
  }

  /**
   * Serves a new incarnation of the node on `port`, once all writes of the previous one are finished. If the disk has
   * failed by then, the new incarnation fails too, unless `clearsFailure` is set.
   */
  attach(port: MessagePort, { clearsFailure = false }: { clearsFailure?: boolean } = {}): void {
    this.#port.postMessage({ type: 'attach', port, clearsFailure }, [port]);
  }

  /** Sets the fault to inject into writes (initially none). Resolves when it takes effect or the disk closes. */
  async setFault(fault: DiskFault): Promise<void> {
    this.#port.postMessage({ type: 'fault', fault });
    const obeyed = new Promise<void>((resolve) => this.#onFaultObeyed.push(resolve));
    await Promise.race([obeyed, this.#closed]);
  }

  /**
   * Call when the node's thread has ended, before the next `attach`. Resolves once the disk has finished the work that
   * the node left behind, or after `quietMsMax`.
   */
  async nodeEnded(): Promise<void> {
    this.#port.postMessage({ type: 'nodeEnded' });
    let timer: NodeJS.Timeout | undefined;
    const quiet = new Promise<void>((resolve) => {
      this.#onQuiet.push(resolve);
      timer = setTimeout(resolve, quietMsMax);
    });
    await Promise.race([quiet, this.#closed]);
    clearTimeout(timer);
  }

  /** Closes the disk after the write in flight; resolves when its data is closed. */
  async close(): Promise<void> {
    this.#port.postMessage({ type: 'close' });
    await this.#closed;
  }

  #untilOpened(threadEnd: Promise<LetoError>): Promise<void> {
    return new Promise((resolve, reject) => {
      const fail = (error: LetoError) => {
        this.#hasFailed = true;
        reject(error);
      };
      let isClosed = false;
      this.#port.on('message', (message: FromDisk) => {
        switch (message.type) {
          case 'opened':
            this.#hasFailed = false;
            resolve();
            break;
          case 'faultObeyed':
            this.#onFaultObeyed.shift()?.();
            break;
          case 'quiet':
            this.#onQuiet.shift()?.();
            break;
          case 'failed':
            fail(fromErrorData(message.error));
            break;
          case 'closed':
            isClosed = true;
            break;
          default:
            unreachable(message);
        }
      });
      void this.#closed.then(async () => {
        if (!isClosed) fail(await threadEnd);
      });
    });
  }
}
