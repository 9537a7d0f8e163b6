import type { NodeId } from '../../raft/index.ts';
import type { MessageNote } from './message-note.ts';

/** A message or timer that waits while the cluster's time is stopped. `leto-cluster step` releases the next one. */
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

/** Returns the argument that selects a waiting message or timer in the `run`, `lose` and `delay` subcommands. */
export function heldName(event: HeldEvent): string {
  return event.type === 'message' ? String(event.number) : event.node;
}

/** How many of the messages and timers that wait while time is stopped are displayed. There may be more. */
export const heldShownMax = 20;
