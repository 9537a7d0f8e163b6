/** Draws the logs of a slide as the Raft paper does: a row for each node, and cells in the colour of their term. */

import type { CSSProperties, ReactNode } from 'react';
import type { ClusterView } from '../../../../core/control/index.js';
import {
  type CommandOf,
  phaseOf,
  phaseText,
  type Slide,
  type SlideCell,
  type SlideRow,
  slideCommand,
  termColour,
} from '../../../picture/index.js';
import { RowNotes } from './row-notes.js';

interface LogFigureProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly commandOf: CommandOf;
}

export function LogFigure({ view, slide, commandOf }: LogFigureProps): ReactNode {
  const { rows, indexes, subject, shows } = slide;
  const isLarge = subject === 'logs';
  const rowOf = (id: string) => rows.findIndex(({ node }) => node.id === id);
  const arrows = isLarge ? [...slide.comparisons, ...slide.messages] : [];
  const cell = (entry: CellProps['entry']) => {
    const command = shows('commands') && entry.term && commandOf(entry.index, entry.term);
    return <Cell key={`${entry.index} ${entry.term}`} entry={entry} command={command || ''} />;
  };
  return (
    <section
      className="log-figure"
      aria-label="Logs"
      style={variables({ rows: rows.length, columns: indexes.length })}
    >
      <div className="log-rows">
        <p className="index-name">index</p>
        <p className="cells indexes">
          {indexes.map((index) => (
            <span key={index}>{index}</span>
          ))}
        </p>
        {shows('commits') && (
          <p className="commit-key">
            <i>✓</i> known as committed
          </p>
        )}
        {rows.map((row, at) => (
          <div
            key={row.node.id}
            className="log-row"
            data-node={row.node.id}
            data-state={row.node.state}
            data-emphasis={row.emphasis}
            style={variables({ row: at })}
          >
            <RowName row={row} slide={slide} />
            <div className="cells">
              <Snapshot row={row} />
              {row.cells.filter(({ isCompacted }) => !isCompacted).map(cell)}
            </div>
            <div className="row-notes">
              {row.deleted.length > 0 && <p className="deleted">deleted {row.deleted.map(cell)}</p>}
              <RowNotes {...{ view, slide, row }} />
            </div>
          </div>
        ))}
        <ColumnLabels slide={slide} />
        {arrows.map(({ from, to }, at) => (
          <Arrow key={String(at)} from={rowOf(from)} to={rowOf(to)} />
        ))}
      </div>
    </section>
  );
}

function RowName({ row, slide }: { row: SlideRow; slide: Slide }): ReactNode {
  const { id, state, report } = row.node;
  const phase = phaseOf(row.node);
  const isLarge = slide.subject === 'logs';
  const hasRole = isLarge && (state !== 'running' || slide.shows('roles'));
  const hasTerm = isLarge && state !== 'dead' && slide.shows('terms');
  return (
    <p className="row-name" data-phase={phase}>
      <b>{id}</b>
      {hasRole && <span className="role">{phaseText(phase)}</span>}
      {hasTerm && report && <span>term {report.term}</span>}
    </p>
  );
}

interface CellProps {
  readonly entry: Pick<SlideCell, 'index' | 'term'> & Partial<SlideCell>;
  readonly command: string;
}

function Cell({ entry: { index, term, emphasis, isCommitted }, command }: CellProps): ReactNode {
  if (term === null) return <span className="no-entry" data-emphasis={emphasis} />;
  return (
    <span
      className="log-cell"
      title={`entry ${index} ${command}`}
      data-term={termColour(term)}
      data-emphasis={emphasis}
    >
      <b>
        <small>term </small>
        {term}
      </b>
      {command !== '' && <code>{slideCommand(command)}</code>}
      {isCommitted && <i>✓</i>}
    </span>
  );
}

function ColumnLabels({ slide: { labels, indexes } }: { slide: Slide }): ReactNode {
  const linesBefore = (index: number) => indexes.filter((one) => one < index).length + 1;
  return (
    <div className="cells column-labels">
      {labels.map(({ text, node, entries }) => {
        if (node || !entries) return null;
        const gridColumn = `${linesBefore(entries.from)} / ${linesBefore(entries.to + 1)}`;
        return (
          <b key={text} className="slide-label" style={{ gridColumn }}>
            {text}
          </b>
        );
      })}
    </div>
  );
}

function Snapshot({ row }: { row: SlideRow }): ReactNode {
  const covered = row.cells.filter(({ isCompacted }) => isCompacted);
  if (covered.length === 0) return null;
  const style = { gridColumn: `span ${covered.length}` };
  return (
    <span className="log-cell snapshot" data-emphasis={covered.at(-1)?.emphasis} style={style}>
      snapshot up to {row.node.report?.snapshotIndex}
    </span>
  );
}

function Arrow({ from, to }: { from: number; to: number }): ReactNode {
  const style = variables({ top: Math.min(from, to), bottom: Math.max(from, to) });
  return <span className={from < to ? 'row-arrow' : 'row-arrow up'} style={style} />;
}

function variables(values: Readonly<Record<string, number>>): CSSProperties {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [`--${name}`, value]));
}
