/** The entry point of a disk thread, which serves the storage of one or more nodes. */

import { parentPort, workerData } from 'node:worker_threads';
import { assertPresent, unreachable } from '../../core/base/index.ts';
import { skipFlushes } from '../platform/index.ts';
import type { DiskThreadCommand } from './thread/disk-messages.ts';
import { DiskServer } from './thread/disk-server.ts';

if (workerData === 'temporary disks') skipFlushes();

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
