/** A snapshot as a lesson draws it: a card with its keys, and the index and term of the last entry that it replaces. */

import type { ReactNode } from 'react';
import { type AppliedState, termColour } from '../../../picture/index.js';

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
