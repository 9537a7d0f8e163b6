/** What the page shows and acts on: a running cluster, or something that behaves like one. */

import type { ClusterHandle, ClusterView } from '../../../../core/control/index.js';
import type { DeskRequest, DeskState } from '../../../lesson/index.js';
import type { LineReply } from '../../../picture/index.js';

export interface ShownState {
  /** Null until the first view has arrived. */
  readonly view: ClusterView | null;
  /** False for a page that only looks, and for a recording. */
  readonly mayAct: boolean;
  /** Why nothing new arrives: the cluster has ended, or cannot be reached. Null while all is well. */
  readonly trouble: string | null;
  /**
   * False where election timers stand still: at an earlier moment, and in a recording, which leaves out most of
   * what refills them.
   */
  readonly timersRun: boolean;
  /** Changes when what was shown before is not the past of what is shown now: after going back, or in another cluster. */
  readonly course: string;
  /** Null while the page shows the present. */
  readonly playback: PlaybackState | null;
  /** Null where no lessons can be given. */
  readonly lessons: DeskState | null;
  /** What is about to happen, after `foretell` has stopped time: empty when nothing is. Null at any other moment. */
  readonly foretold: readonly string[] | null;
}

/** How a recording is played at the moment. */
export interface PlaybackState {
  /** Both in milliseconds since the recording began. */
  readonly positionMs: number;
  readonly durationMs: number;
  readonly isPlaying: boolean;
  readonly speed: number;
}

/** A world in which lessons are given. */
export interface TeachingCluster extends Pick<ShownCluster, 'state' | 'subscribe'> {
  teach(wish: DeskRequest): void;
}

/** Adds to a cluster the state that React renders, which includes its view. */
export interface ShownCluster extends Pick<ClusterHandle, 'nowMs' | 'dispatch' | 'ask'> {
  /** Returns the same object until something has changed. */
  readonly state: () => ShownState;
  /** Returns a function that unsubscribes. */
  readonly subscribe: (listener: () => void) => () => void;
  /** The commands of entries, by `index term`. An entry never changes (3.5). */
  readonly commands: Map<string, string>;
  /** Writes the time of an event, which is an ISO time. */
  readonly timeText: (at: string) => string;
  /** The current date, in milliseconds. */
  readonly dateMs: () => number;
  /** Lets time run until just before the next turning point. Absent where nobody can look ahead. */
  readonly foretell?: () => void;
  /** Sends Redis commands as they were typed: to `node`, unless the line names another. */
  send(node: string, line: string): Promise<LineReply>;
}
