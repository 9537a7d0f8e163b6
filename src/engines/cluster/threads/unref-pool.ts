/** Lets the process end while nodes run. Piscina itself keeps it alive until their tasks are done. */

import type { MessagePort } from 'node:worker_threads';
import type { Piscina } from 'piscina';

/** Piscina's internal record of a thread, stored under a private symbol. */
interface ThreadRecord {
  readonly port?: MessagePort;
}

/**
 * Lets the process exit while tasks run. Piscina calls `ref` on a thread's port for every task and has no option to
 * prevent it, so `ref` is stubbed. If a later version moves the port, the process stays alive until the cluster closes.
 */
export function unrefPool(pool: Piscina): void {
  pool.on('workerCreate', (thread: Record<symbol, ThreadRecord | undefined>) => {
    for (const key of Object.getOwnPropertySymbols(thread)) {
      const port = thread[key]?.port;
      if (!port) continue;
      port.unref();
      port.ref = () => {};
    }
  });
}
