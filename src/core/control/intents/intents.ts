/**
 * An intent is a user action on a cluster, as plain data. verbs/verb-table.ts maps subcommands to intents, and
 * planner/planner.ts validates them and works out the steps to execute.
 */

import { badOption, type LetoError } from '../../base/index.ts';
import type { DiskFault } from '../events/disk-fault.ts';

/** Starts, ends, pauses or resumes nodes. */
export type NodeIntent =
  /** Ends a node abruptly, as in a crash. `target` is a node id, `leader` or `all`. */
  | { readonly type: 'kill'; readonly target: string }
  /** Stops `target` (a node id or `leader`) gracefully. A leader transfers its leadership first. */
  | { readonly type: 'stop'; readonly target: string }
  /** Starts a dead node again. `target` is a node id, or `all`, which skips running nodes. */
  | { readonly type: 'restart'; readonly target: string }
  /** Freezes a node until it is resumed. `target` is a node id, `leader` or `all`. */
  | { readonly type: 'pause'; readonly target: string }
  /** Lets a paused node continue. `target` is a node id, or `all` for every paused node. */
  | { readonly type: 'resume'; readonly target: string };

/** Changes links, in both directions unless `oneWay`. */
export type LinkIntent =
  | { readonly type: 'cut'; readonly from: string; readonly to: string; readonly oneWay: boolean }
  /**
   * Cuts the links between groups and restores the cut ones inside each group. Unlisted nodes form
   * one more group.
   */
  | { readonly type: 'partition'; readonly groups: readonly (readonly string[])[] }
  /** Cuts all links to and from `target`, which is a node id or `leader`. */
  | { readonly type: 'isolate'; readonly target: string }
  /** Removes the faults of all links, or of the one between two nodes. */
  | { readonly type: 'heal'; readonly between?: readonly [from: string, to: string] }
  /** Makes a link lossy or slow (see `LinkFault`); a cut link stays cut. */
  | {
      readonly type: 'link';
      readonly from: string;
      readonly to: string;
      readonly oneWay: boolean;
      readonly drop: number;
      readonly delayMs: number;
      readonly jitterMs: number;
    };

/** Sets the disk fault of a node, whether the node runs or not. */
export interface DiskIntent {
  readonly type: 'disk';
  /** The id of the node whose disk gets the fault. */
  readonly target: string;
  readonly fault: DiskFault;
}

/** Changes the cluster's membership or leader, or takes a snapshot. `force` allows a change that costs the quorum. */
export type MemberIntent =
  /** Adds a node. It becomes a voter once it has caught up, unless `learner` is set. */
  | { readonly type: 'add'; readonly learner: boolean; readonly force?: boolean }
  /** Makes a learner a voter. */
  | { readonly type: 'promote'; readonly target: string; readonly force?: boolean }
  /** Removes `target` (a node id or `leader`) from the cluster. Its data stays on disk, so it can rejoin. */
  | { readonly type: 'remove'; readonly target: string; readonly force?: boolean }
  /** Transfers leadership to `target`, which is a node id, or `any` for a follower that can take over. */
  | { readonly type: 'transfer'; readonly target: string }
  /** Takes a snapshot on `target`, which is a node id, `leader` or `all`. */
  | { readonly type: 'snapshot'; readonly target: string };

/** Controls the cluster's virtual time. */
export type TimeIntent =
  /** `factor` is virtual milliseconds per real millisecond: 1 is real time, and 0 stops time. */
  | { readonly type: 'speed'; readonly factor: number }
  /** While time is stopped, lets the next `count` waiting messages or timers happen, one after the other. */
  | { readonly type: 'step'; readonly count: number }
  /**
   * Makes the election timers of all followers expire at the same instant: now if there is no
   * leader, otherwise as soon as the leader is killed, paused or cut off.
   */
  | { readonly type: 'align' }
  /** Makes a node's election timer expire now, even if the node has just heard from its leader. */
  | { readonly type: 'timeout'; readonly target: string }
  | HeldIntent;

/**
 * While time is stopped, acts on one waiting message or timer out of order. `event` is a message's number, or a node's
 * id for that node's timer. A timer cannot be lost or delayed.
 */
export interface HeldIntent {
  /** `run` delivers the message or fires the timer now. `lose` drops the message, and `delay` queues it last. */
  readonly type: 'run' | 'lose' | 'delay';
  readonly event: string;
}

/** Starts recording the cluster's activity to a file for later replay, or stops if `isOn` is false. */
export interface RecordIntent {
  readonly type: 'record';
  readonly isOn: boolean;
  /** The file to create. By default, a file in the working folder of the cluster's process. */
  readonly file?: string;
}

/** Undoes the last fault that still has an effect, whoever made it. */
interface UndoIntent {
  readonly type: 'undo';
}

/** A user action on a cluster, as plain data. Key presses, subcommands and library calls all produce one. */
export type Intent =
  NodeIntent | LinkIntent | DiskIntent | MemberIntent | TimeIntent | RecordIntent | UndoIntent;

export type TargetIntent = Extract<Intent, { readonly target: string }>;

/**
 * Returns the error for an unknown intent, which a caller in JavaScript may pass. The parameter is `never` so that
 * a switch over intents compiles only if it is exhaustive.
 */
export function unknownIntent(intent: never): LetoError {
  const { type } = intent as { readonly type: string };
  return badOption(`there is no action of the type ${type}`);
}

export const defaultClusterName = 'default';
