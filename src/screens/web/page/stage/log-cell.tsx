/** One log entry, as it looks in a log, in a message and in the legend. */

import type { ReactNode } from 'react';
import type { Emphasis, Slide } from '../../../picture/index.ts';
import { useTermColour } from '../use-term-colour.ts';
import { variables } from '../variables.ts';

/**
 * `mixed` is for a range of entries, of which only some are committed. `wrong` contradicts an earlier commit. `plain`
 * makes no claim about commitment, as on a disk or in a message.
 */
export type CellState =
  'committed' | 'uncommitted' | 'mixed' | 'in-snapshot' | 'deleted' | 'wrong' | 'plain';

export function commitState(
  { showsCommitment }: Pick<Slide, 'showsCommitment'>,
  isCommitted: boolean,
): CellState {
  if (!showsCommitment) return 'plain';
  return isCommitted ? 'committed' : 'uncommitted';
}

export interface FittedCommand {
  readonly text: string;
  /** The largest font in which the text stays inside its cell. */
  readonly pixelsMax: number;
}

interface LogCellProps {
  readonly term: number | null;
  readonly state: CellState;
  readonly command?: FittedCommand | null;
  readonly emphasis?: Emphasis | undefined;
  /** The name under which the cell glides when the layout changes. */
  readonly flip?: string;
  /** Replaces the term. */
  readonly children?: ReactNode;
}

export function LogCell({
  term,
  state,
  command,
  emphasis,
  flip,
  children,
}: LogCellProps): ReactNode {
  const termColour = useTermColour();
  return (
    <span
      className="log-cell"
      data-state={state}
      data-term={termColour(term ?? 0)}
      data-emphasis={emphasis}
      data-flip={flip}
    >
      {children ?? (
        <b>
          <small>term </small>
          {term ?? '?'}
        </b>
      )}{' '}
      {command?.text && (
        <code style={variables({ fitting: command.pixelsMax })}>{command.text}</code>
      )}
    </span>
  );
}
