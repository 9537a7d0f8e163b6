/** The interface through which the page shows and controls a live, recorded or simulated cluster. */

import type { ClusterHandle, ClusterView, Connect } from '../../../../core/control/index.ts';
import type { ControllerRequest, ControllerState } from '../../../lesson/index.ts';
import type { LineReply } from '../../../picture/index.ts';

export interface ShownState {
  /** The cluster state to display. Null until the server has first sent it. */
  readonly view: ClusterView | null;
  /** False for a read-only viewer, and for a recording. */
  readonly mayAct: boolean;
  /** An error message if the cluster has ended or is unreachable, otherwise null. */
  readonly trouble: string | null;
  /** Whether to animate election timers. False after rewinding, and in recordings, which omit most timer resets. */
  readonly timersRun: boolean;
  /** A React key that changes after a rewind or a switch of cluster, so that components drop their stale state. */
  readonly course: string;
  /** Changes when another cluster or branch takes the place of this one, but not after a rewind. */
  readonly run: unknown;
  readonly isRecording: boolean;
  /** The available lessons, and the state of the one that is open. Null if this cluster offers none. */
  readonly lessons: ControllerState | null;
  /** Descriptions of the simulation's upcoming events, if any. Null unless the user has asked for a prediction. */
  readonly prediction: readonly string[] | null;
}

/** The state of a read-only cluster that has nothing to show yet. Each kind of cluster overrides what it offers. */
export const blankState: ShownState = {
  view: null,
  mayAct: false,
  trouble: null,
  timersRun: false,
  course: '',
  run: null,
  isRecording: false,
  lessons: null,
  prediction: null,
};

export interface TeachingCluster extends Pick<ShownCluster, 'state' | 'subscribe'> {
  teach(request: ControllerRequest): void;
}

/** A cluster handle, extended with the state that React renders. */
export interface ShownCluster extends Pick<ClusterHandle, 'nowMs' | 'dispatch' | 'ask'> {
  /** Returns the state to render. The object's identity changes only when the state does. */
  readonly state: () => ShownState;
  /** Calls `listener` after each state change. Returns a function that unsubscribes it. */
  readonly subscribe: (listener: () => void) => () => void;
  /** A cache of log entries' commands, keyed by `index term`, which uniquely identifies an entry (dissertation 3.5). */
  readonly commands: Map<string, string>;
  /** Formats an event's ISO timestamp for display. */
  readonly timeText: (at: string) => string;
  /** Returns the time being shown, in milliseconds, on the same clock as the events' timestamps. */
  readonly dateMs: () => number;
  /** Runs a simulation until just before its next notable event, then stops time and says what will happen. */
  readonly predict?: () => void;
  /** Opens the connections of the command line. Absent if the cluster takes no commands. */
  readonly connect?: Connect;
  /** Sends a line of Redis commands on a connection of its own: to `node`, unless the line names another. */
  send(node: string, line: string): Promise<LineReply>;
}
