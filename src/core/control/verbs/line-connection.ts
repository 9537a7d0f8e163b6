/** The connection over which a command line sends what its user types to one node, real or simulated. */

import type { Reply } from '../../base/index.ts';
import type { NodeId } from '../../raft/index.ts';
import type { ClientLine } from './typed-line.ts';

/**
 * A reply and what it belongs to. An `answer` completes the oldest unanswered command, and a `part` comes before it, as
 * when SUBSCRIBE confirms several channels. A `push`, such as a published message, belongs to no command.
 */
export interface Arrival {
  readonly kind: 'answer' | 'part' | 'push';
  readonly reply: Reply;
}

/** Neither method is called from within `Connect` or `send`, or after `close`. */
export interface ConnectionListener {
  onArrivals(arrivals: readonly Arrival[]): void;
  /** The last call. `wasOpen` is false if the node cannot have received any command. */
  onLost(why: string, wasOpen: boolean): void;
}

export interface LineConnection {
  /** Sends the commands behind those that are still unanswered. */
  send(line: ClientLine): void;
  close(): void;
}

/** Opens a connection. Lines may be sent at once. */
export type Connect = (node: NodeId, listener: ConnectionListener) => LineConnection;
