/** The entry point of a disk thread in the published package. Loads the bundled disk-worker.ts with V8's code cache. */

import { fileURLToPath } from 'node:url';
import { parentPort } from 'node:worker_threads';
import { loadCachedModule } from '../platform/index.ts';
import type { DiskCommand, DiskThreadCommand } from './thread/disk-messages.ts';

const bundle = loadCachedModule(fileURLToPath(new URL('disk.cjs', import.meta.url)));

// Save the cache while the first disk closes. The process waits for that, and may exit at any time after it.
parentPort?.once('message', (command: DiskThreadCommand) => {
  if (command.type !== 'open') return;
  command.port.on('message', ({ type }: DiskCommand) => {
    if (type === 'close') bundle.saveCache('used');
  });
});
