/**
 * What stays active until it is turned off, besides link faults: disk faults, a pending split vote, a recording.
 */

import type { NodeId } from '../../raft/index.js';
import type { DiskFault } from '../events/disk-fault.js';

export interface ArmedFaults {
  /** The disks that have a fault. */
  readonly disks: readonly ArmedDisk[];
  /** True while the vote will be split as soon as the leader is lost. */
  readonly alignArmed: boolean;
  /** Null while nothing is recorded. */
  readonly recording: OpenRecording | null;
  /** @internal The first guarantee of Raft that the nodes of the lab have broken, as whole sentences. */
  readonly harm?: string;
}

export type ArmedDisk = { readonly node: NodeId } & DiskFault;

export interface OpenRecording {
  /** The absolute path of the file. */
  readonly file: string;
  /** On the clock of the view's `startedAtMs`. */
  readonly startedAtMs: number;
}

export const noArmedFaults: ArmedFaults = { disks: [], alignArmed: false, recording: null };

/** Returns the faults of all disks after that of one node has changed. */
export function disksWith(
  disks: readonly ArmedDisk[],
  id: NodeId,
  fault: DiskFault,
): readonly ArmedDisk[] {
  const others = disks.filter(({ node }) => node !== id);
  return fault.type === 'ok' ? others : [...others, { node: id, ...fault }];
}
