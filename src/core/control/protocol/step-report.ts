/**
 * What the supervisor and a node exchange while time is stopped, so that engines/cluster/time/stepper.ts can
 * let one event happen at a time.
 */

import type { NodeId, Role, Term } from '../../raft/index.ts';
import type { MessageNote } from '../events/message-note.ts';

/** What single-stepping can make a node do while time is stopped, such as receive a message or fire a timer. */
export type ForcedEvent =
  /** Delivers one of the Raft messages that queued up while the cluster's clock was stopped. */
  | { readonly type: 'message'; readonly number: number }
  /** Drops a Raft message that awaits delivery (`lose`), or moves it to the end of the queue (`delay`). */
  | { readonly type: 'lose' | 'delay'; readonly number: number }
  /** Fires the node's next timer. The supervisor has already advanced the clock to the timer's deadline. */
  | { readonly type: 'timer' }
  /** Makes the election timer of a follower expire now, whatever its clock shows. */
  | { readonly type: 'electionTimeout' };

/** The state of a node while its time is stopped. */
export interface StepReport {
  readonly role: Role;
  readonly term: Term;
  /** The oldest Raft messages that await delivery to the node, in order of arrival. At most `heldShownMax`. */
  readonly held: readonly HeldMessage[];
  /** When the node's next timer is due, on the cluster's clock. */
  readonly nextTimerAtMs: number;
  /** Messages sent to each peer since the node started, excluding those dropped by a link fault. */
  readonly sent: MessageCounts;
  /** Messages received from each peer since the node started. */
  readonly received: MessageCounts;
}

/** A Raft message queued while the cluster's clock is stopped. `number` gives the order of arrival across all nodes. */
export interface HeldMessage {
  readonly number: number;
  readonly message: MessageNote;
}

export type MessageCounts = ReadonlyMap<NodeId, number>;
