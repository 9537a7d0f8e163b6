/** One node's log, as a row of the table in log-figure.tsx. */

import type { ReactNode } from 'react';
import type { ClusterView } from '../../../../core/control/index.ts';
import {
  type CommandOf,
  type LogCell as GridCell,
  type IndexRange,
  isBackgroundWrite,
  isFold,
  isInRange,
  isMemberChange,
  type LogRow,
  phaseGlyphs,
  phaseOf,
  type Slide,
  type SlideRow,
  shortForm,
  slideCommand,
} from '../../../picture/index.ts';
import { type CellState, commitState, type FittedCommand, LogCell } from '../stage/log-cell.tsx';
import { roleName } from '../stage/node-label.tsx';
import { variables } from '../variables.ts';
import { fitCommand } from './fit-command.ts';
import { blocksOf, type LogBlock, type LogLayout } from './log-layout.ts';
import { RowNotes } from './row-notes.tsx';
import { hasRoomForCard, SnapshotCard } from './snapshot-card.tsx';

interface RowProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly layout: LogLayout;
  readonly row: LogRow;
  readonly slideRow: SlideRow;
  /** The row's position, from 0. */
  readonly position: number;
  readonly commandOf: CommandOf;
  /** Opens an entry's history. Null if there is none to open. */
  readonly onOpen: ((index: number) => void) | null;
  readonly onUnfold: ((fold: IndexRange) => void) | null;
}

export function LogTableRow(props: RowProps): ReactNode {
  const { view, slide, layout, row, slideRow, position } = props;
  const { node } = row;
  const hasMarks = (['dashboard', 'nextIndex', 'matchIndex'] as const).some(slide.shows);
  const deleted = slideRow.deleted.map(({ index, term }) => (
    <span key={`${index} ${term}`} data-deleted={cellName(node.id, index, term)}>
      <LogCell term={term} state="deleted" command={commandText(props, index, term)} />
    </span>
  ));
  return (
    <tr
      data-state={node.state}
      data-emphasis={slideRow.emphasis}
      style={variables({ row: position })}
    >
      <RowName {...props} />
      {blocksOf(hasMarks ? row : { ...row, marks: [] }).map((block) => (
        <Slot key={layout.grid.columns[block.at]?.from} {...props} {...block} />
      ))}
      {layout.kind !== 'small' && (
        <td className="row-notes">
          {deleted.length > 0 && <p className="deleted">deleted {deleted}</p>}
          <RowNotes {...{ view, slide }} row={slideRow} />
        </td>
      )}
    </tr>
  );
}

function RowName({ view, slide, layout, slideRow: { node, isRemoved } }: RowProps): ReactNode {
  const { id, state, report } = node;
  const phase = phaseOf(node);
  const hasRole = state !== 'running' || slide.shows('roles');
  const isSmall = layout.kind === 'small';
  const hasTerm = !isSmall && state !== 'dead' && slide.shows('terms');
  const isPlain = phase === 'follower' || phase === 'preCandidate';
  const short = isPlain ? '' : phaseGlyphs[phase];
  const long = isRemoved ? 'removed' : roleName(phase, view);
  return (
    <th scope="row" className="row-name" data-row={id} data-phase={phase} data-flip={id}>
      <b>{id}</b> {hasRole && <span className="role">{isSmall ? short : long}</span>}{' '}
      {hasTerm && report && <span>term {report.term}</span>}
    </th>
  );
}

/** The place of one index in a log, or of a range of them: its entry, if there is one, and the marks beside it. */
function Slot(props: RowProps & LogBlock): ReactNode {
  const { slide, layout, row, slideRow, at, span, commandOf, onOpen, onUnfold } = props;
  const { grid } = layout;
  const [cell, first, last] = [row.cells[at], grid.columns[at], grid.columns[at + span - 1]];
  if (!cell || !first || !last) return null;
  const column = { from: first.from, to: last.to };
  const isFolded = cell.type === 'held' && isFold(column);
  const term = cell.type === 'held' && !isFolded ? cell.term : null;
  const command = term === null ? null : commandOf(column.from, term, row.node);
  const emphasis = slideRow.cells.find(({ index }) => index === column.to)?.emphasis;
  const marks = row.marks.slice(at, at + span).flat();
  const isDashboard = slide.shows('dashboard');
  const press = isFolded
    ? onUnfold && (() => onUnfold(column))
    : onOpen && (() => onOpen(column.to));
  const entry = <Entry {...{ ...props, cell, column, emphasis }} />;
  return (
    <td
      className="slot"
      colSpan={span}
      title={`${titleOf(slideRow, cell, column)}${command ? `: ${command}` : ''}`}
      data-slot={`${row.node.id} ${column.from}`}
      data-emphasis={emphasis}
      data-diverges={isDashboard && isInRange(grid.divergence, column)}
      style={{ gridColumn: `${at + 2} / span ${span}` }}
    >
      {press && cell.type !== 'missing' ? (
        // The heading of the column does the same, so the cells stay out of the tab order.
        <button type="button" tabIndex={-1} onClick={press}>
          {entry}
        </button>
      ) : (
        entry
      )}
      {isDashboard && slide.shows('nextIndex') && marks.includes('dropped') && (
        <i className="drop-mark" />
      )}
      {(['matchIndex', 'nextIndex'] as const)
        .filter((name) => marks.includes(name) && slide.shows(name))
        .map((name) => (
          <i key={name} className={name} data-flip={`${row.node.id} ${name}`}>
            <span className="spoken">{name}</span>
          </i>
        ))}
    </td>
  );
}

interface EntryProps extends RowProps, LogBlock {
  readonly cell: GridCell;
  readonly column: IndexRange;
  readonly emphasis: SlideRow['emphasis'] | undefined;
}

function Entry(props: EntryProps): ReactNode {
  const { row, cell, column, emphasis } = props;
  const { id } = row.node;
  if (cell.type === 'missing') {
    return (
      isWrong(row, column) && (
        <LogCell term={null} state="wrong">
          <span className="spoken">a committed entry is missing</span>
        </LogCell>
      )
    );
  }
  if (cell.type !== 'held') return <Compacted {...props} />;
  const { term } = cell;
  const state = stateOf(props, cell, column);
  const shared = { term, state, emphasis };
  const command = commandText(props, column.from, term);
  return (
    <>
      {isFold(column) ? (
        <LogCell {...shared}>
          <span className="fold">…</span>
        </LogCell>
      ) : (
        <LogCell key={term} {...shared} flip={cellName(id, column.from, term)} command={command}>
          {!command && term ? memberChange(props, column.from, term) : null}
        </LogCell>
      )}
      <span className="spoken">{stateWords[state]}</span>
    </>
  );
}

function Compacted({ layout, slideRow, emphasis, isNamed, span }: EntryProps): ReactNode {
  const { snapshot, node } = slideRow;
  if (snapshot && isNamed && hasRoomForCard(layout, span)) return <SnapshotCard {...snapshot} />;
  const end =
    (layout.kind !== 'small' || snapshot) && span > 1 ? ` up to ${node.report?.snapshotIndex}` : '';
  return (
    <LogCell term={null} state="in-snapshot" emphasis={emphasis}>
      <span className={isNamed ? 'snapshot' : 'spoken'}>snapshot{end}</span>
    </LogCell>
  );
}

/** In a step about members, a cell with room for one word names its change, such as `+n4`. Its colour gives the term. */
function memberChange({ slide, row, commandOf }: RowProps, index: number, term: number): ReactNode {
  const command = commandOf(index, term, row.node) ?? '';
  if (!slide.shows('commands') || !slide.shows('configuration') || !isMemberChange(command))
    return null;
  return (
    <>
      <span className="spoken">term {term}</span>{' '}
      <code className="member-change">{shortForm(command)}</code>
    </>
  );
}

export function cellName(node: string, index: number, term: number | null): string {
  return `${node} ${index} ${term}`;
}

type CommandSource = Pick<RowProps, 'slide' | 'layout' | 'commandOf'> & {
  readonly row?: LogRow | undefined;
};

export function commandText(
  props: CommandSource,
  index: number,
  term: number | null,
): FittedCommand | null {
  const { slide, layout, row, commandOf } = props;
  const command = slide.shows('commands') && term && commandOf(index, term, row?.node);
  if (!command || isBackgroundWrite(command)) return null;
  const fitted = (text: string) => fitCommand(text, layout, slide.shows('dashboard'));
  return (
    fitted(slideCommand(command)) ?? (isMemberChange(command) ? fitted(shortForm(command)) : null)
  );
}

type HeldCell = Extract<GridCell, { type: 'held' }>;

function isWrong({ node }: LogRow, column: IndexRange): boolean {
  return node.wrong?.indexes.some((index) => isInRange(index, column)) ?? false;
}

function stateOf({ slideRow, row }: RowProps, cell: HeldCell, column: IndexRange): CellState {
  if (isWrong(row, column)) return 'wrong';
  if (cell.isInSnapshot) return 'in-snapshot';
  if (cell.isCommitted === null) return 'mixed';
  return commitState(slideRow, cell.isCommitted);
}

const stateWords: Readonly<Record<CellState, string>> = {
  committed: 'committed',
  uncommitted: 'not known to be committed',
  mixed: 'several entries',
  'in-snapshot': 'committed, and in the snapshot',
  deleted: 'deleted',
  plain: '',
  wrong: 'not what was committed',
};

function titleOf(slideRow: SlideRow, cell: GridCell, { from, to }: IndexRange): string {
  const last = cell.type === 'held' ? cell.lastIndex : to;
  const what = from < last ? `entries ${from} to ${last}` : `entry ${from}`;
  if (cell.type !== 'held')
    return `${what}: ${cell.type === 'missing' ? 'none' : 'only in the snapshot'}`;
  const term = cell.term === null ? '' : `, term ${cell.term}`;
  const state =
    cell.isCommitted === null ? '' : stateWords[commitState(slideRow, cell.isCommitted)];
  return `${what}${term}${state && `, ${state}`}`;
}
