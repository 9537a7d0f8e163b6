/** Recognizes snapshots in the state of a node, and in the messages between nodes. */

import { type InputBody, isCustomBody, type LabAnswer, type LabSnapshot } from './protocol.ts';
import type { LabTurn } from './state.ts';

type AnyBody = InputBody | LabAnswer['messages'][number]['body'];

/** Returns the index of the last entry that the snapshot covers, or 0 if there is no snapshot. */
export function snapshotIndexOf(holder: { readonly snapshot?: LabSnapshot | null }): number {
  return holder.snapshot?.lastIncludedIndex ?? 0;
}

/** Returns the snapshot of a message that has one in the form of the `Done` line. No message is required to. */
export function snapshotIn(body: AnyBody): LabSnapshot | null {
  const { snapshot } = body as { snapshot?: Partial<LabSnapshot> | null };
  const isWhole =
    typeof snapshot?.lastIncludedIndex === 'number' && typeof snapshot.store === 'object';
  return isWhole ? (snapshot as LabSnapshot) : null;
}

/** Whether a message brings a snapshot or a part of one, as far as its fields or its type tell. */
export function bringsSnapshot(body: AnyBody): boolean {
  if (snapshotIn(body)) return body.type !== 'Init';
  return isCustomBody(body) && /^(?!TakeSnapshot$).*snap(?!.*(reply|resp|ack))/i.test(body.type);
}

/** Whether the node took over a peer's snapshot in this turn, rather than making one of its own. */
export function installsSnapshot({ input: { body }, before, after }: LabTurn): boolean {
  const index = snapshotIndexOf(after);
  if (index === snapshotIndexOf(before)) return false;
  return (
    bringsSnapshot(body) || (isCustomBody(body) && before.log[index - 1] !== after.log[index - 1])
  );
}
