/** What moves in the logs: entries that travel between the rows or leave them, and cells that glide to new places. */

import { type ReactNode, type RefObject, useLayoutEffect, useRef, useState } from 'react';
import {
  type CommandOf,
  isFold,
  isInRange,
  type LogGrid,
  reportedTerm,
  type Slide,
  slideCommand,
} from '../../../picture/index.ts';
import type { Box } from '../motion/geometry.ts';
import type { Transition } from '../motion/transition.ts';
import { Traveller, translation } from '../motion/traveller.tsx';
import { boxInPicture, useFlip } from '../motion/use-flip.ts';
import { prefersReducedMotion } from '../motion/use-paced-view.ts';
import { carriedCells } from '../stage/carried-cells.ts';
import { commitState, LogCell } from '../stage/log-cell.tsx';
import { MessageMark } from '../stage/message-mark.tsx';
import type { PixelSize } from '../stage/stage-layout.ts';
import { fitCommand } from './fit-command.ts';
import type { LogLayout } from './log-layout.ts';
import { cellName, commandText } from './log-row.tsx';

const travellingCellsMax = 8;
const leavingMs = 900;

interface LogMotionProps {
  readonly figure: RefObject<HTMLElement | null>;
  readonly slide: Slide;
  readonly layout: LogLayout;
  readonly transition: Transition | null;
  readonly size: PixelSize;
  readonly commandOf: CommandOf;
}

export function LogMotion(props: LogMotionProps): ReactNode {
  const { figure, slide, layout, transition, size } = props;
  const { grid, ...sizes } = layout;
  const places = JSON.stringify([
    ...[sizes, size, grid.columns, slide.shows('nextIndex'), slide.shows('matchIndex')],
    grid.rows.map(({ node, marks }) => [
      node.id,
      node.report?.logTerms,
      node.report?.lastLogIndex,
      marks,
    ]),
  ]);
  const before = useRef(grid);
  const [end, endBefore] = [grid, before.current].map(({ columns }) => columns.at(-1)?.to ?? 0);
  const hasScrolled = grid.columns.some(isFold) && (end ?? 0) > (endBefore ?? 0);
  const earlier = useFlip(figure, places, hasScrolled ? layout.columnWidth * layout.em : 0);
  const [leaving, setLeaving] = useState<readonly Leaving[]>([]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `places` changes whenever a log does.
  useLayoutEffect(() => {
    const lost = lostCells(before.current, grid).flatMap(({ name, term }) => {
      const box = earlier.current.get(name);
      return box && !prefersReducedMotion() ? { name, term, box } : [];
    });
    before.current = grid;
    const isOther = ({ name }: Leaving) => lost.every((one) => one.name !== name);
    if (lost.length > 0) setLeaving((others) => [...others.filter(isOther), ...lost]);
  }, [places]);
  return (
    <>
      {leaving.map((cell) => (
        <LeavingCell
          key={cell.name}
          {...cell}
          onGone={() => setLeaving((all) => all.filter(({ name }) => name !== cell.name))}
        />
      ))}
      {transition && <Travellers key={keyOf(transition)} {...props} transition={transition} />}
    </>
  );
}

function keyOf({ messages, entry, only }: Transition): string {
  return JSON.stringify([messages, entry, only]);
}

function Travellers(props: LogMotionProps & { readonly transition: Transition }): ReactNode {
  const { slide, layout, transition } = props;
  const { messages = [], entry, durationMs, only } = transition;
  const isSmall = layout.kind === 'small';
  return (
    <>
      {entry && <NewEntry {...{ entry, slide, layout, durationMs }} />}
      {messages.flatMap(({ note }, at) => {
        const cells =
          note.isLost || only === 'network' ? [] : carriedCells(note, travellingCellsMax);
        const sender = layout.grid.rows.find(({ node }) => node.id === note.from);
        const travelling = cells.map(({ index, term, isCommitted }) => (
          <Traveller
            key={`${String(at)} ${index}`}
            growth="onLanding"
            durationMs={durationMs}
            way={(picture) =>
              [note.from, note.to].flatMap((node) => slotOf(picture, layout, node, index))
            }
          >
            <LogCell
              term={term}
              state={commitState(slide, isCommitted)}
              command={commandText({ ...props, row: sender }, index, term)}
            />
          </Traveller>
        ));
        if (cells.length > 0 || note.isLost || isSmall || only === 'logs') return travelling;
        return (
          <Traveller
            key={String(at)}
            durationMs={durationMs}
            way={(picture) => gutterWay(picture, note)}
          >
            <MessageMark note={note} label="" hasTerm={false} />
          </Traveller>
        );
      })}
    </>
  );
}

/** Returns the boxes of the elements that match. */
export function boxesOf(picture: Element, selector: string): Box[] {
  return [...picture.querySelectorAll<HTMLElement>(selector)].map(boxInPicture);
}

function slotOf(picture: Element, { grid }: LogLayout, node: string, index: number): Box[] {
  const column = grid.columns.find((one) => isInRange(index, one));
  return boxesOf(picture, `[data-slot="${node} ${column?.from}"]`);
}

interface NewEntryProps {
  readonly entry: NonNullable<Transition['entry']>;
  readonly slide: Slide;
  readonly layout: LogLayout;
  readonly durationMs: number;
}

/** A new entry grows in the leader's row, and on the leader too. Flying from there, it would look like a message. */
function NewEntry({ entry, slide, layout, durationMs }: NewEntryProps): ReactNode {
  const inRow = (picture: Element) => slotOf(picture, layout, entry.node, entry.index);
  const onNode = (picture: Element) =>
    boxesOf(picture, `[data-node="${entry.node}"]`).flatMap(({ x, y }) =>
      inRow(picture).map((slot) => ({ ...slot, x, y })),
    );
  const command = fitCommand(slideCommand(entry.command), layout, slide.shows('dashboard'));
  return (layout.kind === 'small' ? [inRow, onNode] : [inRow]).map((place, at) => (
    <Traveller
      key={String(at)}
      growth="fromNothing"
      durationMs={durationMs}
      way={(picture) => place(picture).flatMap((box) => [box, box])}
    >
      <LogCell term={entry.term} state={commitState(slide, false)} command={command} />
    </Traveller>
  ));
}

/** Messages without entries travel beside the logs, along the arrows between the rows. */
function gutterWay(picture: Element, { from, to }: { from: string; to: string }) {
  const [{ x = 0 } = {}] = boxesOf(picture, '.row-gutter');
  return [from, to].flatMap((node) =>
    boxesOf(picture, `[data-row="${node}"]`).map(({ y }) => ({ x, y })),
  );
}

/** Returns the entries of `before` that their nodes have since deleted. */
function lostCells(before: LogGrid, grid: LogGrid) {
  return before.rows.flatMap(({ node: { id }, cells }) => {
    const report = grid.rows.find(({ node }) => node.id === id)?.node.report;
    return before.columns.flatMap(({ from: index }, at) => {
      const cell = cells[at];
      if (!report || cell?.type !== 'held' || cell.term === null) return [];
      const isKept = index < report.firstLogIndex || reportedTerm(report, index) === cell.term;
      return isKept ? [] : { name: cellName(id, index, cell.term), term: cell.term };
    });
  });
}

interface Leaving {
  readonly name: string;
  readonly term: number;
  readonly box: Box;
}

/** A deleted entry moves to the place where a lesson lists it, or else slides out of its log. */
function LeavingCell({ name, term, box, onGone }: Leaving & { onGone: () => void }): ReactNode {
  const ref = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: it leaves once.
  useLayoutEffect(() => {
    const picture = ref.current?.closest('.picture');
    if (!ref.current || !picture) return;
    const [listed] = boxesOf(picture, `[data-deleted="${name}"]`);
    const away = { ...box, x: box.x + 3 * box.width };
    const start = {
      translate: translation(box),
      visibility: 'visible',
      opacity: 1,
      rotate: '0deg',
    };
    const end = listed
      ? { ...start, translate: translation(listed), scale: listed.height / box.height }
      : { ...start, translate: translation(away), opacity: 0, rotate: '25deg' };
    const frames = [start, { ...start, offset: 0.25, scale: 1, easing: 'ease-in-out' }, end];
    ref.current.animate(frames, leavingMs).onfinish = onGone;
  }, []);
  const { width, height } = box;
  return (
    <div ref={ref} className="traveller leaving" aria-hidden="true" style={{ width, height }}>
      <LogCell term={term} state="deleted" />
    </div>
  );
}
