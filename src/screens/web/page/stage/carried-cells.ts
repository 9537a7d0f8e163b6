/** The log entries that a message is drawn with. */

import type { MessageNote } from '../../../../core/control/index.ts';

const cellsMax = 3;

interface CarriedCell {
  readonly index: number;
  readonly term: number;
  /** True if the message itself says that the entry is committed. */
  readonly isCommitted: boolean;
}

/** Returns the first entries of an AppendEntries, and none for any other message. */
export function carriedCells({ fields = {} }: MessageNote, countMax = cellsMax): CarriedCell[] {
  const { prevLogIndex = 0, entryTerms = [], leaderCommit = 0 } = fields;
  return entryTerms.slice(0, countMax).map((term, at) => {
    const index = prevLogIndex + 1 + at;
    return { index, term, isCommitted: index <= leaderCommit };
  });
}
