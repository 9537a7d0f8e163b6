/** A real disk thread for tests, started and used in the same way as in a real cluster. */

import { once } from 'node:events';
import type { TestContext } from 'node:test';
import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import type { LetoError } from '../../../src/core/base/errors.ts';
import { type DataOptions, DiskClient, type DiskReport } from '../../../src/node/storage/index.ts';
import type { DiskThreadCommand } from '../../../src/node/storage/thread/disk-messages.ts';
import { atEnd } from '../../helpers/resources.ts';

/** Runs a disk thread until the end of the test. */
export class Disk {
  readonly reports: DiskReport[] = [];
  readonly #port: MessagePort;
  readonly #closed: Promise<unknown>;
  readonly #clients: DiskClient[] = [];

  constructor(t: TestContext, options: DataOptions) {
    const url = new URL('../../../dist/app/storage/disk-worker.js', import.meta.url);
    const worker = new Worker(url);
    const exit = once(worker, 'exit');
    const { port1, port2 } = new MessageChannel();
    this.#port = port1;
    this.#port.on('message', (report: DiskReport) => this.reports.push(report));
    this.#closed = once(this.#port, 'close');
    post(worker, { type: 'open', port: port2, options }, [port2]);
    atEnd(t, async () => {
      for (const client of this.#clients) client.close();
      await this.close();
      post(worker, { type: 'end' });
      await exit;
    });
  }

  /** Connects a newly started or restarted node to the disk thread, and returns the node's end of the port. */
  attach(): MessagePort {
    const { port1, port2 } = new MessageChannel();
    this.#port.postMessage({ type: 'attach', port: port2 }, [port2]);
    return port1;
  }

  /**
   * Connects a newly started or restarted node to the disk thread, and returns its DiskClient, which runs in this
   * thread.
   */
  attachClient(onFailed: (error: LetoError) => void = unexpected): DiskClient {
    const client = new DiskClient(this.attach(), onFailed);
    this.#clients.push(client);
    return client;
  }

  /** Resolves when the disk thread has closed. By then, `reports` holds all of its status messages. */
  async close(): Promise<void> {
    this.#port.postMessage({ type: 'close' });
    await this.#closed;
  }
}

function post(worker: Worker, command: DiskThreadCommand, transfer: MessagePort[] = []): void {
  worker.postMessage(command, transfer);
}

/** Calls `DiskClient.persist`; resolves when the write is confirmed. */
export function persisted(
  client: DiskClient,
  persist: Parameters<DiskClient['persist']>[0],
): Promise<void> {
  return new Promise((resolve) => client.persist(persist, () => resolve()));
}

function unexpected(error: LetoError): void {
  throw error;
}
