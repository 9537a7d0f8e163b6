/** The entry point of the disk thread, which serves the storage of all nodes in the process. */

import { parentPort } from 'node:worker_threads';
import { assertPresent, unreachable } from '../../core/base/index.js';
import type { DiskThreadCommand } from './thread/disk-messages.js';
import { DiskServer } from './thread/disk-server.js';

const supervisor = assertPresent(parentPort, 'not a worker thread');
supervisor.on('message', (command: DiskThreadCommand) => {
  switch (command.type) {
    case 'open':
      new DiskServer(command.port, command.options);
      break;
    case 'end':
      supervisor.close();
      break;
    default:
      unreachable(command);
  }
});
