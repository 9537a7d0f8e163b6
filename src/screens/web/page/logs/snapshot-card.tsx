/** A snapshot as a lesson draws it: a card with its keys, and the index and term of the last entry that it replaces. */

import type { ReactNode } from 'react';
import { type AppliedState, termColour } from '../../../picture/index.ts';
import type { LogLayout } from './log-layout.ts';

/** The room in em that the two lines of a card need. */
const cardEms = { width: 13, height: 2.7 } as const;

export function hasRoomForCard({ columnWidth, rowHeight }: LogLayout, span: number): boolean {
  return span * columnWidth >= cardEms.width && rowHeight >= cardEms.height;
}

export function SnapshotCard({ index, term, keys }: AppliedState): ReactNode {
  return (
    <span className="snapshot-card" data-term={termColour(term)} data-range={`1 to ${index} →`}>
      <b>snapshot</b> <code>{keys.join('\n')}</code>{' '}
      <small>
        last index <b>{index}</b>, last term <b>{term}</b>
      </small>
    </span>
  );
}
