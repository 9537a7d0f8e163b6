/** State that stays active until turned off, other than link faults: disk faults, a pending split vote, a recording. */

import type { NodeId } from '../../raft/index.js';
import type { DiskFault } from '../events/disk-fault.js';

export interface ArmedFaults {
  /** The disks that have a fault. */
  readonly disks: readonly ArmedDisk[];
  /** True if `align` is pending: the vote will be split as soon as the leader is lost. */
  readonly alignArmed: boolean;
  /** Null while nothing is recorded. */
  readonly recording: OpenRecording | null;
  /** @internal Describes the first Raft guarantee that a student's implementation has violated in the lab. */
  readonly harm?: string;
}

export type ArmedDisk = { readonly node: NodeId } & DiskFault;

export interface OpenRecording {
  /** The absolute path of the file that the cluster is being recorded to. */
  readonly file: string;
  /** When the recording started, on the same clock as `NodeView.startedAtMs`. */
  readonly startedAtMs: number;
}

export const noArmedFaults: ArmedFaults = { disks: [], alignArmed: false, recording: null };

/** Returns the list of disk faults with the fault of node `id` replaced. */
export function disksWith(
  disks: readonly ArmedDisk[],
  id: NodeId,
  fault: DiskFault,
): readonly ArmedDisk[] {
  const others = disks.filter(({ node }) => node !== id);
  return fault.type === 'ok' ? others : [...others, { node: id, ...fault }];
}
