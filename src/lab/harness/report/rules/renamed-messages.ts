/** Detects a node that gives a message of Figure 2 another name. The other rules would misjudge such a node. */

import { isCustomBody, type PaperBody } from '../../cluster/protocol.ts';
import { bringsSnapshot, snapshotIndexOf } from '../../cluster/snapshots.ts';
import type { LabTurn } from '../../cluster/state.ts';

/** Returns the message of Figure 2 that has the effect which this turn's input had. */
function typeByEffect({ input: { src }, before, after }: LabTurn): PaperBody['type'] | null {
  if (after.role !== 'leader') {
    if (after.votedFor === src && before.votedFor !== src) return 'RequestVote';
    return after.log.length > Math.max(before.log.length, snapshotIndexOf(after))
      ? 'AppendEntries'
      : null;
  }
  if (before.role !== 'leader') return 'RequestVoteReply';
  const isConfirmed =
    after.commitIndex > before.commitIndex ||
    (after.matchIndex[src] ?? 0) > Math.max(before.matchIndex[src] ?? 0, snapshotIndexOf(after));
  return isConfirmed ? 'AppendEntriesReply' : null;
}

/** Finds a custom message that stands for one of Figure 2, of which the run has none. Returns both types. */
export function renamingIn(
  turn: LabTurn,
  { sentTypes }: { readonly sentTypes: ReadonlySet<string> },
): readonly [own: string, standard: string] | null {
  const { src, body } = turn.input;
  if (turn.fault || bringsSnapshot(body)) return null;
  const isRequest = body.type === 'RequestVote' || body.type === 'AppendEntries';
  const reply = isRequest && turn.sent.find((sent) => sent.dest === src && isCustomBody(sent.body));
  const standard = reply ? `${body.type}Reply` : isCustomBody(body) && typeByEffect(turn);
  return standard && !sentTypes.has(standard) ? [(reply ? reply.body : body).type, standard] : null;
}
