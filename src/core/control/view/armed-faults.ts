/** The part of a cluster's displayed state that covers disk faults, a scheduled split vote and an active recording. */

import type { NodeId } from '../../raft/index.ts';
import type { DiskFault } from '../events/disk-fault.ts';

export interface ArmedFaults {
  /** The injected disk faults, at most one per node. */
  readonly disks: readonly ArmedDisk[];
  /** True if the user has scheduled a split vote (with `align`) for the next time the leader is lost. */
  readonly alignArmed: boolean;
  readonly recording: OpenRecording | null;
  /** @internal Describes the first Raft guarantee that a student's implementation has violated in the lab. */
  readonly harm?: string;
  /** @internal Says why a student's nodes do nothing. */
  readonly advice?: string | null;
}

export type ArmedDisk = { readonly node: NodeId } & DiskFault;

interface OpenRecording {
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
