/** The legend below the table of the nodes' logs. It lists only the symbols that are currently in use. */

import type { ReactNode } from 'react';
import { joinNames } from '../../../../core/base/index.ts';
import {
  type CommandOf,
  type LogGrid,
  type Slide,
  slideCommand,
  termColour,
} from '../../../picture/index.ts';

interface LogKeyProps {
  readonly slide: Slide;
  readonly grid: LogGrid;
  readonly commandOf: CommandOf;
  readonly onOpen: ((index: number) => void) | null;
  /** Scrolls back to the newest entries. Null if the table already follows them. */
  readonly onFollow: (() => void) | null;
}

export function LogKey({ slide, grid, commandOf, onOpen, onFollow }: LogKeyProps): ReactNode {
  const { rows, divergence } = grid;
  const isDashboard = slide.shows('dashboard');
  const hasProgress = isDashboard && slide.shows('nextIndex') && rows.some((row) => row.progress);
  const hasWrong = rows.some(({ node }) => node.wrong?.indexes.length);
  return (
    <p className="log-key">
      {onFollow && (
        <button type="button" className="follow" onClick={onFollow}>
          Back to the newest
        </button>
      )}
      {isDashboard && <small>number: term</small>}
      <CommitKey />
      {hasProgress && <span className="matchIndex">matchIndex</span>}
      {hasProgress && <span className="nextIndex">nextIndex</span>}
      {rows.some(({ cells }) =>
        cells.some((cell) => cell.type === 'held' && cell.isInSnapshot),
      ) && <span className="in-snapshot">in snapshot</span>}
      {isDashboard && divergence !== null && <span className="diverges">logs differ</span>}
      {hasWrong && <span className="wrong">not what was committed</span>}
      {isDashboard && <LatestDrop {...{ grid, commandOf, onOpen }} />}
    </p>
  );
}

/** A dashed entry may well be committed, without its node knowing it. */
export function CommitKey(): ReactNode {
  return (
    <>
      <span className="committed" data-term={termColour(1)}>
        committed
      </span>
      <span className="uncommitted" data-term={termColour(1)}>
        not known to be committed
      </span>
    </>
  );
}

function LatestDrop({
  grid,
  commandOf,
  onOpen,
}: Omit<LogKeyProps, 'slide' | 'onFollow'>): ReactNode {
  const latest = grid.drops.at(-1);
  if (!latest) return null;
  const { from, to, terms } = latest;
  const same = grid.drops.filter(
    (drop) => `${[drop.from, drop.to, drop.terms]}` === `${[from, to, terms]}`,
  );
  const command = commandOf(from, terms[0] ?? 0);
  return (
    <button
      type="button"
      className="dropped"
      disabled={!onOpen}
      title={onOpen ? 'Show why' : undefined}
      onClick={() => onOpen?.(from)}
    >
      ✗ {joinNames(same.map(({ node }) => node).sort())} dropped{' '}
      {from < to ? `entries ${from} to ${to}` : `entry ${from}`}
      {command && from === to && <s>{slideCommand(command)}</s>}
    </button>
  );
}
