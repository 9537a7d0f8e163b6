/**
 * The steps of a run. They are named by meaning and not by message number, so a trace can be replayed on a node
 * that has changed. A step that does not apply at its turn is skipped.
 */

import type { PeerBody } from './protocol.js';

/** Names a message in the network. */
export interface MessageName {
  readonly from: string;
  readonly to: string;
  readonly message: PeerBody['type'];
  /** Among the waiting messages that fit, as for `Array.at`: 0 is the oldest, and -1 the newest. */
  readonly position: number;
}

export interface DeliverStep extends MessageName {
  readonly type: 'deliver';
  /** The receiver's reply is delivered immediately afterwards. */
  readonly withReply?: boolean;
  /** An AppendEntries arrives with at most so many of its entries. */
  readonly entriesMax?: number;
  /** A copy stays in the network. */
  readonly keepsCopy?: boolean;
}

export type RequestStep =
  | {
      readonly type: 'set';
      readonly node: string;
      readonly key: string;
      readonly value: string;
    }
  | { readonly type: 'get'; readonly node: string; readonly key: string };

/** These take no time. */
export type PlainStep =
  | DeliverStep
  | ({ readonly type: 'drop' } & MessageName)
  /** The election timer of a node that does not lead fires, however much of it is left. */
  | { readonly type: 'timeout'; readonly node: string }
  /** The heartbeat timer of a leader fires. */
  | { readonly type: 'heartbeat'; readonly node: string }
  | { readonly type: 'kill'; readonly node: string }
  /** A node that runs is killed first. */
  | { readonly type: 'restart'; readonly node: string }
  | RequestStep;

/**
 * Faults end: time runs and every message between running nodes arrives, until the goal is reached. With a
 * majority running, not to reach it is a harm. `leader`: one leader stays in office. `write`: all running nodes
 * apply a new write, and it is acknowledged. `read`: then every key is read as well.
 */
export interface CalmStep {
  readonly type: 'calm';
  readonly goal: 'leader' | 'write' | 'read';
}

export type LabStep = PlainStep | CalmStep;

/** All that a run depends on, apart from the program of its nodes. */
export interface LabTrace {
  /** The nodes are n1, n2 and so on. */
  readonly nodes: number;
  /** Decides the `random` of each input. */
  readonly seed: number;
  readonly steps: readonly LabStep[];
}
