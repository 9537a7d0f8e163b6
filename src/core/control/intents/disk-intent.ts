/**
 * The intent to set a disk fault, and its check. The faults
 * themselves are in events/disk-fault.ts; node/storage/files/faulty-disk.ts produces them.
 */

import { isWithin, LetoError } from '../../base/index.js';
import { type DiskFault, diskFaultTypes } from '../events/disk-fault.js';

/** Sets the disk fault of a node, whether the node runs or not. */
export interface DiskIntent {
  readonly type: 'disk';
  /** The id of a node. */
  readonly target: string;
  readonly fault: DiskFault;
}

/** The maximum delay of a write. No client waits longer for one. */
const delayMsMax = 60_000;

/** @throws {LetoError} LETO_BAD_OPTION when the fault is unknown or its delay is out of range */
export function checkDiskIntent({ fault }: DiskIntent): void {
  if (!diskFaultTypes.includes(fault.type)) {
    const known = diskFaultTypes.join(', ');
    const message = `the disk fault is ${JSON.stringify(fault)}; it must be an object whose type is one of ${known}`;
    throw new LetoError('LETO_BAD_OPTION', message);
  }
  if (fault.type !== 'slow' || isWithin(fault.delayMs, 0, delayMsMax)) return;
  const message = `the delay is ${fault.delayMs}; it must be from 0 to ${delayMsMax} ms`;
  throw new LetoError('LETO_BAD_OPTION', message);
}
