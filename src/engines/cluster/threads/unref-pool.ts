/** Lets the process end while nodes run. Piscina itself keeps it alive until their tasks are done. */

import type { MessagePort } from 'node:worker_threads';
import type { Piscina } from 'piscina';

/** What Piscina keeps of a thread, under a symbol of its own. */
interface ThreadRecord {
  readonly port?: MessagePort;
}

/**
 * Piscina refers to the port of a thread again whenever a task begins, and has no option for it. Should
 * a later version keep the port elsewhere, the process stays alive until the cluster is closed.
 */
export function letProcessEndDespite(pool: Piscina): void {
  pool.on('workerCreate', (thread: Record<symbol, ThreadRecord | undefined>) => {
    for (const key of Object.getOwnPropertySymbols(thread)) {
      const port = thread[key]?.port;
      if (!port) continue;
      port.unref();
      port.ref = () => {};
    }
  });
}
