import type { NodeId } from '../../raft/index.js';
import type { MessageNote } from './message-note.js';

/** A message or timer that waits while time is stopped. `step` releases the first of them. */
export type HeldEvent =
  | {
      readonly type: 'message';
      readonly node: NodeId;
      /** The message's id, unique among all messages that have ever waited while time was stopped. */
      readonly number: number;
      readonly message: MessageNote;
    }
  /** The node's next timer, which is due in `inMs` virtual milliseconds. */
  | { readonly type: 'timer'; readonly node: NodeId; readonly inMs: number };

/** Returns the name by which the verbs `run`, `lose` and `delay` refer to a held event. */
export function heldName(event: HeldEvent): string {
  return event.type === 'message' ? String(event.number) : event.node;
}

/** How many of the messages and timers that wait while time is stopped are displayed. There may be more. */
export const heldShownMax = 20;
