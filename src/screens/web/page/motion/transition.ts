/**
 * A transition is one movement in the picture, such as the AppendEntries of a write on their way to the followers. The
 * cluster has already done it; the picture shows the earlier state until the movement ends. pacer.ts plays them.
 */

import type { ClusterView, MessageNote, NodeId } from '../../../../core/control/index.ts';
import type { ShownRequest } from './requests.ts';

/** How long each kind of movement takes on the screen. */
export const durationsMs = {
  request: 450,
  append: 450,
  entries: 600,
  message: 500,
  reply: 500,
  deletion: 700,
  timeout: 450,
  departure: 1500,
  /** How long a reply stays with the client before its next request leaves. */
  answered: 800,
  /** A rest, which lets the eye find what has just landed. */
  rest: 160,
} as const;

/** How far the picture has followed the cluster. */
export interface Progress {
  readonly view: ClusterView;
  /** The client's request that the picture is following, as the cluster had it when it was chosen. */
  readonly request?: ShownRequest | undefined;
  /** True until the followed request's entry has been drawn. A number is the index of that entry. */
  readonly entry?: number | true | undefined;
  /** True if no other entry came with that of the followed request. */
  readonly isOnlyEntry?: boolean;
  /** The sequence number of the latest vote that has been drawn. */
  readonly voteOrder?: number;
  /** True if the picture has just waited for a report that should follow. */
  readonly hasWaited?: boolean;
}

export interface Transition {
  readonly durationMs: number;
  /** The cluster as it is drawn while things move. */
  readonly during: ClusterView;
  readonly after: Progress;
  readonly messages?: readonly MovingMessage[];
  /** Draws the messages only between the nodes, or only as entries between the logs. The default is both. */
  readonly only?: 'network' | 'logs';
  /** True if the timers are drawn as `during` has them, although time runs. */
  readonly holdsTimers?: boolean;
  /** A request on its way to a node while its state is `waiting`, and otherwise the reply on its way back. */
  readonly request?: ShownRequest;
  /** The entry that a leader appends. */
  readonly entry?: {
    readonly node: NodeId;
    readonly index: number;
    readonly term: number;
    readonly command: string;
  };
  /** A transition that must come next. */
  readonly next?: Transition;
}

export interface MovingMessage {
  readonly note: MessageNote;
  /** The number under which the message has waited while time was stopped. */
  readonly number?: number;
  /** True if the user has dropped the message where it waited. */
  readonly isDropped?: boolean;
}

/** The parts of the picture that are drawn. No time is spent on the movements of the others. */
export interface Drawn {
  readonly client: boolean;
  readonly messages: boolean;
  readonly logs: boolean;
}

/** Waits a moment, because a real node's reports about one event do not all come at once. */
export function wait(progress: Progress): Transition {
  return {
    durationMs: durationsMs.rest,
    during: progress.view,
    after: { ...progress, hasWaited: true },
  };
}
