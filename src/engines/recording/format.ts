/**
 * The file format of a recorded cluster run. It has JSON lines: a header, the full cluster state, and then the changes
 * to that state. Fields may be added within a version; readers ignore unknown fields. A new kind of line needs a new
 * version. parse-line.ts validates the lines, and version-1.ts migrates old ones.
 */

import type { ShapeLimits } from '../../core/base/index.ts';
import type { ClusterView, Telemetry } from '../../core/control/index.ts';

export const recordingFormat = 'leto-cluster recording';
export const recordingVersion = 2;

export interface RecordingHead {
  readonly format: typeof recordingFormat;
  readonly version: number;
  readonly cluster: string;
  /** When the recording began, in ISO 8601. The timestamp `t` of each later line is relative to it. */
  readonly startedAt: string;
  /** When the recording began, in ms on the cluster's monotonic clock. Defaults to `startedAt` as Unix time. */
  readonly clockMs?: number;
}

/** A line of a recording file, after the header. `t` is in ms since the recording began, and never decreases. */
export type RecordingLine =
  /** The full cluster state. Written at the start of a recording, and again whenever changes had to be skipped. */
  | { readonly t: number; readonly view: ClusterView }
  | { readonly t: number; readonly telemetry: Telemetry }
  | { readonly t: number; readonly missed: Missed };

/** Counts the updates left out of a recording since its previous line, because the disk was too slow. */
export interface Missed {
  /** How many reports of Raft traffic were not recorded. The replayed cluster state is correct without them. */
  readonly messages: number;
  /** How many changes of the cluster's state were not recorded. If any, the next line holds the full state. */
  readonly changes: number;
}

/** Limits for reading a recording, which is untrusted input. They are far above what a cluster writes. */
export const recordingLimits = {
  lineLengthMax: 16 * 1024 ** 2,
  /** Limits on the JSON value of one line. */
  shape: { depthMax: 32, itemsMax: 10_000, textLengthMax: 65_536 } satisfies ShapeLimits,
  /** The longest recording that is accepted: ten years. */
  durationMsMax: 3650 * 24 * 3_600_000,
  /** Limits both the nodes in one view and the distinct node ids in the whole recording. */
  nodeIdsMax: 64,
} as const;
