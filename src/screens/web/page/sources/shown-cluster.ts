/** The interface through which the page shows and controls a live, recorded or simulated cluster. */

import type { ClusterHandle, ClusterView } from '../../../../core/control/index.js';
import type { DeskRequest, DeskState } from '../../../lesson/index.js';
import type { LineReply } from '../../../picture/index.js';

export interface ShownState {
  /** Null until the first view has arrived. */
  readonly view: ClusterView | null;
  /** False for a read-only viewer, and for a recording. */
  readonly mayAct: boolean;
  /** An error message if the cluster has ended or is unreachable, otherwise null. */
  readonly trouble: string | null;
  /** Whether to animate election timers. False after rewinding, and in recordings, which omit most timer resets. */
  readonly timersRun: boolean;
  /** Identifies the timeline being shown. Changes after a rewind or a switch of cluster, to reset stale UI state. */
  readonly course: string;
  /** Null unless a recording is being shown. */
  readonly playback: PlaybackState | null;
  /** Null if no lessons are available. */
  readonly lessons: DeskState | null;
  /** The upcoming events once `predict` has stopped time, or empty if there are none. Null at any other time. */
  readonly prediction: readonly string[] | null;
}

/** The state of the recording player. */
export interface PlaybackState {
  /** The position and the duration are in milliseconds from the start of the recording. */
  readonly positionMs: number;
  readonly durationMs: number;
  readonly isPlaying: boolean;
  readonly speed: number;
}

/** A cluster that can run lessons. */
export interface TeachingCluster extends Pick<ShownCluster, 'state' | 'subscribe'> {
  teach(request: DeskRequest): void;
}

/** A cluster handle, extended with the state that React renders. */
export interface ShownCluster extends Pick<ClusterHandle, 'nowMs' | 'dispatch' | 'ask'> {
  /** Returns the same object until something has changed. */
  readonly state: () => ShownState;
  /** Returns a function that unsubscribes. */
  readonly subscribe: (listener: () => void) => () => void;
  /** A cache of log entries' commands, keyed by `index term`, which identifies an entry for good (3.5). */
  readonly commands: Map<string, string>;
  /** Formats an event's ISO timestamp for display. */
  readonly timeText: (at: string) => string;
  /** The current date, in milliseconds. */
  readonly dateMs: () => number;
  /** Runs until just before the next notable event, and predicts it. Only simulations support this. */
  readonly predict?: () => void;
  /** Sends Redis commands as they were typed: to `node`, unless the line names another. */
  send(node: string, line: string): Promise<LineReply>;
}
