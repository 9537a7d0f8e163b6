/**
 * What the supervisor and a node exchange while time is stopped, so that engines/cluster/time/stepper.ts can
 * let one event happen at a time.
 */

import type { NodeId, Role, Term } from '../../raft/index.js';
import type { MessageNote } from '../events/message-note.js';

/** What single-stepping can make a node do while time is stopped, such as receive a message or fire a timer. */
export type ForcedEvent =
  /** Delivers the held message with this number. */
  | { readonly type: 'message'; readonly number: number }
  /** Drops the held message with this number, or moves it to the end of the queue. */
  | { readonly type: 'lose' | 'delay'; readonly number: number }
  /** Fires the node's next timer. The supervisor has already advanced the clock to the timer's deadline. */
  | { readonly type: 'timer' }
  /** Makes the election timer of a follower expire now, whatever its clock shows. */
  | { readonly type: 'electionTimeout' };

/** The state of a node while its time is stopped. */
export interface StepReport {
  readonly role: Role;
  readonly term: Term;
  /** The first `heldShownMax` of the messages that wait for delivery to the node, lowest number first. */
  readonly held: readonly HeldMessage[];
  /** When the node's next timer is due, on the cluster's clock. */
  readonly nextTimerAtMs: number;
  /** Messages sent to each peer since the node started, excluding those dropped by a link fault. */
  readonly sent: MessageCounts;
  /** Messages received from each peer since the node started. */
  readonly received: MessageCounts;
}

/** A message that waits while time is stopped. `number` rises in order of arrival, across all nodes. */
export interface HeldMessage {
  readonly number: number;
  readonly message: MessageNote;
}

/** The number of messages, by peer. */
export type MessageCounts = ReadonlyMap<NodeId, number>;
