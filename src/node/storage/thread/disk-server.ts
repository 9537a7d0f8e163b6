/**
 * Serves one node's storage inside a disk thread, across restarts of the node. disk-client.ts is the other
 * end, and engines/cluster/threads/disk-handle.ts starts it.
 */

import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import {
  assertPresent,
  type ErrorData,
  fromErrorData,
  toErrorData,
  unreachable,
} from '../../../core/base/index.ts';
import type { DiskFault } from '../../../core/control/index.ts';
import { beforeLog } from '../../../core/raft/index.ts';
import { DataFolder, type DataOptions } from '../data-folder.ts';
import type { DiskStore } from '../disk-store.ts';
import { waitOutShortage } from '../files/descriptor-shortage.ts';
import type { DiskCommand, DiskReply, DiskReport, DiskRequest } from './disk-messages.ts';

/** How often a running node checks that its files have not been deleted. */
const checkIntervalMs = 1000;

/**
 * Keeps a node's data open across kills and restarts, as a real disk outlives a process. All requests share one queue,
 * so a restarted node is served only after the writes of its previous run. The queue stays short, because a node has at
 * most one write and a few reads in flight.
 */
export class DiskServer {
  readonly #supervisor: MessagePort;
  readonly #options: DataOptions;
  readonly #checkTimer = setTimeout(() => this.#checkInPlace(), checkIntervalMs).unref();
  #queue: Promise<unknown> = Promise.resolve();
  #data: DataFolder | null = null;
  #port: MessagePort | null = null;
  /** The port of the run whose requests the queue has reached. It lags behind `#port` during a restart. */
  #servedPort: MessagePort | null = null;
  #fault: DiskFault = { type: 'ok' };
  #failure: ErrorData | null = null;

  constructor(supervisor: MessagePort, options: DataOptions) {
    this.#supervisor = supervisor;
    supervisor.on('message', (command: DiskCommand) => this.#handleCommand(command));
    this.#options = options;
    this.#enqueue(async () => {
      // Do not wait for free file descriptors here: a first start should fail fast if the open-file limit is too low.
      this.#use(await DataFolder.open(options));
      this.#report({ type: 'opened' });
    });
  }

  #use(data: DataFolder): void {
    this.#data = data;
    data.store.onShortage = () => this.#reportDelay();
    this.#applyFault();
  }

  /**
   * Reopens and verifies the data as a new process would. Files may have been removed or replaced while the node was
   * down, and writes through the old descriptors would then be lost.
   */
  async #reopen(): Promise<void> {
    const data = this.#data;
    const hadFailed = this.#failure !== null;
    this.#data = null;
    this.#failure = null;
    await data?.close({ keepsIdentity: true });
    const open = () => DataFolder.open({ ...this.#options, isNew: false });
    this.#use(await waitOutShortage(open, () => this.#reportDelay()));
    if (hadFailed) this.#report({ type: 'opened' });
  }

  #handleCommand(command: DiskCommand): void {
    switch (command.type) {
      case 'attach':
        this.#attach(command.port, command.clearsFailure ?? false);
        break;
      case 'fault':
        this.#setFault(command.fault);
        this.#report({ type: 'faultObeyed' });
        break;
      case 'nodeEnded':
        this.#endRun();
        this.#enqueue(() => this.#data?.store.untilIdle());
        this.#enqueue(() => this.#report({ type: 'quiet' }));
        break;
      case 'close':
        this.#close();
        break;
      default:
        unreachable(command);
    }
  }

  #attach(port: MessagePort, clearsFailure: boolean): void {
    this.#endRun();
    this.#enqueue(async () => {
      const isRestart = this.#servedPort !== null;
      this.#servedPort = port;
      this.#applyFault();
      if (isRestart && (clearsFailure || (this.#data && !this.#failure))) await this.#reopen();
    });
    this.#port = port;
    port.on('message', (request: DiskRequest) => {
      // Drop late requests from a previous run of the node.
      if (port === this.#port) this.#handleRequest(port, request);
    });
    port.on('close', () => {
      if (port === this.#port) this.#handleKill();
    });
  }

  /** Disconnects the node's latest run, which was killed unless it has sent `detach`. */
  #endRun(): void {
    this.#handleUnread();
    if (this.#port) this.#handleKill();
  }

  /**
   * Handles the disk requests that the node has sent but this thread has not yet received. The main thread uses a
   * different MessagePort, so its command to restart or close could otherwise overtake them.
   */
  #handleUnread(): void {
    for (let port = this.#port; port; port = this.#port) {
      const unread = receiveMessageOnPort(port);
      if (!unread) return;
      this.#handleRequest(port, unread.message);
    }
  }

  #detach(): void {
    this.#port?.close();
    this.#port = null;
    this.#applyFault();
  }

  /** Disconnects a killed node. If an injected fault made the disk fake its fsyncs, the unsynced writes are lost. */
  #handleKill(): void {
    this.#detach();
    this.#enqueue(async () => this.#data?.store.discardUnsynced());
  }

  #setFault(fault: DiskFault): void {
    this.#fault = fault;
    this.#applyFault();
    if (fault.type !== 'lying') this.#enqueue(async () => this.#data?.store.flush());
  }

  /** A slow disk does not delay the last write of a run that has ended, because that would only hold up the next run. */
  #applyFault(): void {
    const skipsDelay = this.#fault.type === 'slow' && this.#servedPort !== this.#port;
    this.#data?.store.setFault(skipsDelay ? { type: 'ok' } : this.#fault);
  }

  #handleRequest(port: MessagePort, request: DiskRequest): void {
    switch (request.type) {
      case 'load':
        this.#serve((store) => {
          const part = store.readLog(request.from);
          const clockMark = request.from === beforeLog ? store.readClockMark() : null;
          const { wasTorn } = store;
          reply(port, { type: 'loaded', part, clockMark, wasTorn }, [part.runs.buffer]);
        });
        break;
      case 'persist':
        this.#serve(async (store) => {
          const snapshotDrop = await store.persistEncoded(request);
          reply(port, snapshotDrop && { type: 'persisted', snapshotDrop });
        });
        break;
      case 'readChunk':
        this.#serve((store) => {
          const { chunkId } = request;
          const chunk = store.readChunk(chunkId.snapshotIndex, chunkId.number);
          reply(port, { type: 'chunk', chunkId, chunk }, chunk ? [chunk.bytes.buffer] : []);
        });
        break;
      case 'detach':
        this.#detach();
        break;
      default:
        unreachable(request);
    }
  }

  #checkInPlace(): void {
    this.#enqueue(async () => {
      if (this.#port && !this.#failure) this.#data?.checkInPlace();
      this.#checkTimer.refresh();
    });
  }

  #serve(task: (store: DiskStore) => unknown): void {
    this.#enqueue(() => task(this.#store));
  }

  /** @throws {LetoError} the error with which the disk has failed */
  get #store(): DiskStore {
    if (this.#failure) throw fromErrorData(this.#failure);
    return assertPresent(this.#data, 'a request to a closed disk').store;
  }

  #close(): void {
    clearTimeout(this.#checkTimer);
    this.#handleUnread();
    this.#detach();
    this.#setFault({ type: 'ok' });
    this.#enqueue(async () => {
      const data = this.#data;
      this.#data = null;
      await data?.close({ keepsIdentity: this.#failure !== null });
    });
    this.#enqueue(async () => {
      this.#detach();
      this.#report({ type: 'closed' });
      this.#supervisor.close();
    });
  }

  #enqueue(task: () => unknown): void {
    this.#queue = this.#queue.then(task).catch((error: unknown) => this.#fail(error));
  }

  #fail(error: unknown): void {
    if (!this.#failure) {
      this.#failure = toErrorData(error);
      this.#report({ type: 'failed', error: this.#failure });
    }
    if (this.#servedPort) reply(this.#servedPort, { type: 'failed', error: this.#failure });
  }

  #reportDelay(): void {
    if (this.#port) reply(this.#port, { type: 'delayed' });
  }

  #report(report: DiskReport): void {
    this.#supervisor.postMessage(report);
  }
}

function reply(port: MessagePort, message: DiskReply | null, transfer: ArrayBuffer[] = []): void {
  port.postMessage(message, transfer);
}
