/**
 * The steps of a lab run. They identify messages by sender, receiver and type instead of by number, so a trace can be
 * replayed after the program has changed. A step that no longer applies is skipped.
 */

import type { PaperBody } from './protocol.ts';

export interface MessageName {
  readonly from: string;
  readonly to: string;
  readonly message: PaperBody['type'] | (string & {});
  /** Picks among in-flight messages with this sender, receiver and type: 0 is the oldest, and -1 the newest. */
  readonly position: number;
}

export interface DeliverStep extends MessageName {
  readonly type: 'deliver';
  /** Also delivers the receiver's reply, in the same step. The reply to a custom message may have any type. */
  readonly withReply?: boolean;
  /** Truncates an AppendEntries to at most this many entries, unless the option `wholeMessages` is set. */
  readonly entriesMax?: number;
  /** Duplicates the message: a copy stays in the network. */
  readonly keepsCopy?: boolean;
}

export type RequestStep =
  | {
      readonly type: 'set';
      readonly node: string;
      readonly key: string;
      readonly value: string;
      /** This many clients write, one after the other. The keys after the first are numbered: x, x2, x3. */
      readonly count?: number;
    }
  | { readonly type: 'get'; readonly node: string; readonly key: string };

/** A client sends its request again: the latest SET of this key and value, or without a value the latest GET. */
export interface RetryStep {
  readonly type: 'retry';
  readonly node: string;
  readonly key: string;
  readonly value?: string;
}

/** A step of a lab run that takes no simulated time, such as delivering a message or killing a node. */
export type PlainStep =
  | DeliverStep
  | ({ readonly type: 'drop' } & MessageName)
  /** Fires the election timer of a follower or candidate, however much time is left. */
  | { readonly type: 'timeout'; readonly node: string }
  /** The heartbeat timer of a leader fires. */
  | { readonly type: 'heartbeat'; readonly node: string }
  | { readonly type: 'kill'; readonly node: string }
  /** Restarts a node, killing it first if it is running. */
  | { readonly type: 'restart'; readonly node: string }
  /** Asks a node to replace the entries that it has applied with a snapshot. It needs version 3 of the protocol. */
  | { readonly type: 'snapshot'; readonly node: string }
  | RequestStep
  | RetryStep;

/**
 * A fault-free period: time runs and all messages between running nodes arrive, until the goal is reached. Missing the
 * goal with a majority running is a liveness failure. `leader`: one leader stays in office. `write`: a new write is
 * acknowledged, and applied by all running nodes. `read`: like `write`, and then every key is read. `retry`: like `read`,
 * and before the reads some earlier requests are repeated.
 */
export interface CalmStep {
  readonly type: 'calm';
  readonly goal: 'leader' | 'write' | 'read' | 'retry';
  /** For how many election timeouts the leader must stay, if the goal is `leader`. The default is 1. */
  readonly timeouts?: number;
  /**
   * With the goal `leader`, waits instead until all running nodes have applied what the leader has committed, or has
   * appended in its term. No client sends anything meanwhile.
   */
  readonly catchesUp?: boolean;
  /** The messages in flight are lost first. */
  readonly dropsMessages?: boolean;
}

export type LabStep = PlainStep | CalmStep;

/** All that is needed to replay a lab run, apart from the Raft program under test. */
export interface LabTrace {
  /** The number of nodes. They are named n1, n2 and so on. */
  readonly nodes: number;
  /** Seeds the random numbers that the lab passes to the nodes' program with each message or timer. */
  readonly seed: number;
  readonly steps: readonly LabStep[];
}
