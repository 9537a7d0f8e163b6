/** Draws what each node has in memory, which a crash erases, beside what it has on its disk. */

import { type ReactNode, useState } from 'react';
import type { ClusterView } from '../../../../core/control/index.ts';
import {
  commandsIn,
  logGrid,
  phaseName,
  phaseOf,
  type Slide,
  type SlideCell,
  type SlideRow,
  slideCommand,
} from '../../../picture/index.ts';
import { fontOf, slideWidthEms } from '../font-size.ts';
import { fitCommand } from '../logs/fit-command.ts';
import { CommitKey } from '../logs/log-key.tsx';
import { boxesOf } from '../logs/log-motion.tsx';
import { RowNotes } from '../logs/row-notes.tsx';
import { useEntryCommands } from '../logs/use-entry-commands.ts';
import type { Transition } from '../motion/transition.ts';
import { Traveller } from '../motion/traveller.tsx';
import type { ShownCluster } from '../sources/shown-cluster.ts';
import { carriedCells } from '../stage/carried-cells.ts';
import { type CellState, commitState, type FittedCommand, LogCell } from '../stage/log-cell.tsx';
import type { PixelSize } from '../stage/stage-layout.ts';

/** Only the latest entries are drawn. */
const slots = 4;
/** The size of a cell, with the gaps around it. It must match subjects.css. */
const cellEms = { columnWidth: 4.8, rowHeight: 3.9 } as const;
const fontPixelsMin = 12;
/** A narrower figure has no room for commands, and has its notes below the rows. */
const wideWidthMin = 720;

interface DiskFigureProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly transition: Transition | null;
  readonly cluster: ShownCluster;
  readonly size: PixelSize;
  readonly isOutdated?: boolean;
}

export function DiskFigure(props: DiskFigureProps): ReactNode {
  const { view, slide, transition, cluster, size } = props;
  const grid = logGrid(view, { narrow: 2 * slots, wide: 2 * slots }, null);
  useEntryCommands(cluster, props.isOutdated ? null : grid);
  const isWide = size.width >= wideWidthMin;
  const commandOf = commandsIn(view, cluster.commands);
  const fitting = Math.min(
    size.width / slideWidthEms,
    size.height / (5.5 * slide.rows.length + 2.3),
  );
  const em = Math.max(fontPixelsMin, fitting);
  const textOf = ({ index, term }: Pick<SlideCell, 'index' | 'term'>) => {
    const command = isWide && slide.shows('commands') && commandOf(index, term ?? 0);
    return command ? fitCommand(slideCommand(command), { em, ...cellEms }, false) : null;
  };
  const carried = (transition?.messages ?? []).flatMap(({ note }) =>
    note.isLost ? [] : carriedCells(note).map((cell) => ({ ...cell, ends: [note.from, note.to] })),
  );
  return (
    <section className="disks" aria-label="Memory and disks" data-wide={isWide} style={fontOf(em)}>
      {['memory', 'disk'].map((name) => (
        <p key={name} className={`${name}-name`}>
          <b>{name}</b>
          {slide.indexes.slice(-slots).map((index) => (
            <span key={index}>{isWide ? `entry ${index}` : index}</span>
          ))}
        </p>
      ))}
      {slide.showsCommitment && (
        <p className="log-key">
          <CommitKey />
        </p>
      )}
      {slide.rows.map((row) => (
        <Machine key={row.node.id} {...{ view, slide, row, textOf }} />
      ))}
      {carried.map(({ index, term, ends }) => (
        <Traveller
          key={`${ends} ${index}`}
          growth="onLanding"
          durationMs={transition?.durationMs ?? 0}
          way={(picture) => ends.flatMap((id) => boxesOf(picture, `[data-slot="${id} ${index}"]`))}
        >
          <LogCell
            term={term}
            state={commitState(slide, false)}
            command={textOf({ index, term })}
          />
        </Traveller>
      ))}
    </section>
  );
}

interface MachineProps extends Pick<DiskFigureProps, 'view' | 'slide'> {
  readonly row: SlideRow;
  readonly textOf: (cell: SlideCell) => FittedCommand | null;
}

function Machine({ view, slide, row, textOf }: MachineProps): ReactNode {
  const { node, stored } = row;
  const isDead = node.state === 'dead';
  const cells = row.cells.slice(-slots);
  const cellOf = (cell: SlideCell, state: CellState) =>
    cell.term !== null && (
      <LogCell key={cell.term} {...cell} state={state} command={textOf(cell)} />
    );
  const isCached = ({ index, term }: SlideCell) =>
    term !== null && index > (stored?.lastLogIndex ?? 0);
  const known = slide.start.reports[node.id]?.lastLogIndex ?? 0;
  const cachedTerm = !isDead && node.report?.term !== stored?.term && node.report?.term;
  return (
    <>
      <b className="machine-name" data-row={node.id}>
        {node.id}
      </b>
      <div className="memory" data-erased={isDead}>
        <p>
          {isDead ? '✗ erased' : phaseName(phaseOf(node), view)}
          {!isDead && <span>commitIndex {node.report?.commitIndex}</span>}
        </p>
        {cells.map((cell) => (
          <MemorySlot
            key={`${cell.index} ${isDead} ${cell.term}`}
            name={`${node.id} ${cell.index}`}
            isNew={cell.index > known}
          >
            {!isDead && cellOf(cell, commitState(slide, cell.isCommitted))}
          </MemorySlot>
        ))}
      </div>
      <div className="disk">
        <p>
          term {stored?.term}{' '}
          {cachedTerm ? (
            <span className="cached">cache: term {cachedTerm}</span>
          ) : (
            <span>vote: {stored?.votedFor ?? 'none'}</span>
          )}
        </p>
        {cells.map((cell) => (
          <span key={cell.index} data-cached={isCached(cell)}>
            {cellOf(cell, isCached(cell) && isDead ? 'deleted' : 'plain')}
            {isCached(cell) && <small>{isDead ? 'lost' : 'cache'}</small>}
          </span>
        ))}
      </div>
      <div className="row-notes">
        <RowNotes {...{ view, slide, row }} />
      </div>
    </>
  );
}

/** An entry keeps the way in which it came, or the next step would show it come again. */
function MemorySlot(props: { name: string; isNew: boolean; children: ReactNode }): ReactNode {
  const [isNew] = useState(props.isNew);
  return (
    <span data-slot={props.name} data-new={isNew}>
      {props.children}
    </span>
  );
}
