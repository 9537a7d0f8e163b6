/**
 * Draws the logs as the Raft paper does: a row for each node, and cells in the colour of their term. It is a table, so
 * that a screen reader gives each entry its node and index.
 */

import { type ReactNode, useEffect, useRef } from 'react';
import { type ClusterView, isSupported } from '../../../../core/control/index.ts';
import { commandsIn, type IndexRange, isFold, type Slide } from '../../../picture/index.ts';
import { fontOf, type WantedFont } from '../font-size.ts';
import { useLogScroll } from '../input/use-log-scroll.ts';
import type { Transition } from '../motion/transition.ts';
import type { ShownCluster } from '../sources/shown-cluster.ts';
import type { PixelSize } from '../stage/stage-layout.ts';
import { variables } from '../variables.ts';
import { LogKey } from './log-key.tsx';
import { type LogLayout, logLayout, wholeLogsLayout } from './log-layout.ts';
import { LogMotion } from './log-motion.tsx';
import { LogTableRow } from './log-row.tsx';
import { useEntryCommands } from './use-entry-commands.ts';

/** A cell this high and wide has room for the word "term". */
const roomyEmsMin = 4;
/** A narrower column has no room for a tick beside the term. A phone needs none, because it shows fills well. */
const tickEmsMin = 2.9;

interface LogFigureProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly transition: Transition | null;
  /** Changes whenever the view jumps. The entries that are gone then have not been deleted. */
  readonly course: string;
  readonly cluster: ShownCluster;
  readonly size: PixelSize;
  readonly font: WantedFont | undefined;
  /** Asks for a font in which this many entries fit. Otherwise, long logs are folded. */
  readonly logColumns?: number | undefined;
  /** True if the view may be of an earlier cluster. The present one must not be asked about its entries. */
  readonly isOutdated?: boolean;
  /** Opens an entry's history. */
  readonly onOpen: ((index: number) => void) | undefined;
}

export function LogFigure(props: LogFigureProps): ReactNode {
  const { view, slide, transition, cluster, size } = props;
  const ref = useRef<HTMLElement>(null);
  const scroll = useLogScroll(ref);
  const shown = { ...view, nodes: slide.rows.map(({ node }) => node) };
  const layout =
    props.logColumns === undefined
      ? logLayout(shown, slide, size, scroll.focus, props.font)
      : wholeLogsLayout(shown, size, props.logColumns);
  const { grid, kind, em, nameWidth, columnWidth, rowHeight, slots } = layout;
  useEffect(() => scroll.shown(grid));
  useEntryCommands(cluster, props.isOutdated ? null : grid);
  const isDashboard = slide.shows('dashboard');
  const commandOf = commandsIn(view, cluster.commands);
  const onOpen = (isDashboard && isSupported(view, 'why') && props.onOpen) || null;
  const onUnfold = isDashboard ? scroll.unfold : null;
  const isRoomy = Math.min(rowHeight, columnWidth) >= roomyEmsMin;
  const sizes = { name: nameWidth, column: columnWidth, height: rowHeight, slots };
  return (
    <section
      ref={ref}
      className="logs"
      aria-label="Logs"
      data-kind={kind}
      data-enlarged={layout.isEnlarged}
      data-roomy={isRoomy}
      data-ticks={
        slide.shows('commits') && !isDashboard && columnWidth >= tickEmsMin && kind !== 'narrow'
      }
      style={{ ...fontOf(em), ...variables({ ...sizes, rows: grid.rows.length }) }}
    >
      <table>
        <thead>
          <Headings {...{ layout, onOpen, onUnfold }} />
        </thead>
        <tbody>
          {grid.rows.map((row, position) => {
            const slideRow = slide.rows[position];
            const shared = { view, slide, layout, row, position, commandOf, onOpen, onUnfold };
            return slideRow && <LogTableRow key={row.node.id} {...shared} slideRow={slideRow} />;
          })}
        </tbody>
      </table>
      {grid.rows.map(({ node }, row) => (
        <span key={node.id} className="row-track" style={variables({ row })} />
      ))}
      {kind !== 'small' && <Arrows slide={slide} />}
      <ColumnLabels slide={slide} layout={layout} />
      {slide.showsCommitment && (
        <LogKey {...{ slide, grid, commandOf, onOpen }} onFollow={scroll.follow} />
      )}
      {slide.commitNote !== '' && kind === 'large' && (
        <p className="plain-note">{slide.commitNote}</p>
      )}
      <LogMotion
        key={props.course}
        {...{ slide, layout, transition, size, commandOf }}
        figure={ref}
      />
    </section>
  );
}

interface HeadingsProps {
  readonly layout: LogLayout;
  readonly onOpen: ((index: number) => void) | null;
  readonly onUnfold: ((fold: IndexRange) => void) | null;
}

function Headings({ layout, onOpen, onUnfold }: HeadingsProps): ReactNode {
  return (
    <tr>
      <th scope="col" className="index-name">
        index
      </th>
      {layout.grid.columns.map((column, at) => {
        const { from, to } = column;
        const [text, title, press] = isFold(column)
          ? ['…', `Show entries ${from} to ${to}`, onUnfold && (() => onUnfold(column))]
          : [from, `Show what happened to entry ${from}`, onOpen && (() => onOpen(from))];
        return (
          <th key={from} scope="col" data-flip={`index ${from}`} style={{ gridColumn: at + 2 }}>
            {press ? (
              <button type="button" title={title} onClick={press}>
                {text}
              </button>
            ) : (
              text
            )}
          </th>
        );
      })}
      {layout.kind !== 'small' && (
        <th scope="col" className="spoken">
          notes
        </th>
      )}
    </tr>
  );
}

/** Draws an arrow between two rows for each message or comparison that a lesson shows. */
function Arrows({ slide }: { readonly slide: Slide }): ReactNode {
  const rowOf = (id: string) => slide.rows.findIndex(({ node }) => node.id === id);
  const pairs = [...slide.comparisons, ...slide.messages].map(
    ({ from, to }) => [`${from} ${to}`, [rowOf(from), rowOf(to)]] as const,
  );
  return (
    <>
      <span className="row-gutter" />
      {[...new Map(pairs)].map(([key, [from, to]]) => (
        <span
          key={key}
          className={from < to ? 'row-arrow' : 'row-arrow up'}
          style={variables({ top: Math.min(from, to), bottom: Math.max(from, to) })}
        />
      ))}
    </>
  );
}

/** Large logs have a node's own labels in its notes. All other labels of entries are below their columns. */
function ColumnLabels({ slide, layout }: { slide: Slide; layout: LogLayout }): ReactNode {
  const lineBefore = (index: number) =>
    layout.grid.columns.filter(({ to }) => to < index).length + 2;
  return slide.labels.map(({ text, node, entries }) => {
    if (!entries || (node && layout.kind !== 'small')) return null;
    const columns = variables({ from: lineBefore(entries.from), to: lineBefore(entries.to + 1) });
    return (
      <p key={text} className="column-label" style={columns}>
        <b className="slide-label">
          {node && !text.includes(node) && `${node}: `}
          {text}
        </b>
      </p>
    );
  });
}
