/**
 * Defines and validates the user action that injects a disk fault. The faults are defined in events/disk-fault.ts and
 * injected by node/storage/files/faulty-disk.ts.
 */

import { badOption, isWithin } from '../../base/index.js';
import { type DiskFault, diskFaultTypes } from '../events/disk-fault.js';

/** Sets the disk fault of a node, whether the node runs or not. */
export interface DiskIntent {
  readonly type: 'disk';
  /** The id of the node whose disk gets the fault. */
  readonly target: string;
  readonly fault: DiskFault;
}

/** The longest write delay that can be injected. No client waits longer than this for a write. */
const delayMsMax = 60_000;

/** @throws {LetoError} LETO_BAD_OPTION when the fault is unknown or its delay is out of range */
export function checkDiskIntent({ fault }: DiskIntent): void {
  if (!diskFaultTypes.includes(fault.type)) {
    const known = diskFaultTypes.join(', ');
    const message = `the disk fault is ${JSON.stringify(fault)}; it must be an object whose type is one of ${known}`;
    throw badOption(message);
  }
  if (fault.type !== 'slow' || isWithin(fault.delayMs, 0, delayMsMax)) return;
  throw badOption(`the delay is ${fault.delayMs}; it must be from 0 to ${delayMsMax} ms`);
}
