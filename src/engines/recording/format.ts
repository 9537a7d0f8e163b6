/**
 * The file format of a recording: JSON lines that begin with a head and a full view, followed by
 * the changes to that view. Fields may be added within a version; readers ignore unknown fields. A new
 * kind of line needs a new version. parse-line.ts validates the lines, and version-1.ts migrates old ones.
 */

import type { ClusterView, Telemetry } from '../../core/control/index.js';

export const recordingFormat = 'leto-cluster recording';
export const recordingVersion = 2;

export interface RecordingHead {
  readonly format: typeof recordingFormat;
  readonly version: number;
  readonly cluster: string;
  /** An ISO time. The `t` of every line is relative to it. */
  readonly startedAt: string;
  /** When the recording began, in ms on the cluster's monotonic clock. Defaults to `startedAt` as Unix time. */
  readonly clockMs?: number;
}

/** `t` is in milliseconds since `startedAt` and never decreases from line to line. */
export type RecordingLine =
  /** A full view: the first line, and again after a gap in the changes. */
  | { readonly t: number; readonly view: ClusterView }
  | { readonly t: number; readonly telemetry: Telemetry }
  | { readonly t: number; readonly missed: Missed };

/** Counts what was dropped since the last line because the disk was too slow. */
export interface Missed {
  /** How many reports of Raft traffic were not recorded. The replayed cluster state is correct without them. */
  readonly messages: number;
  /** How many changes of the cluster's state were not recorded. If any, the next line holds the full state. */
  readonly changes: number;
}
