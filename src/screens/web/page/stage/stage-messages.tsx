/** Draws the messages: pending ones while time is stopped, moving ones, and the popup of the selected one. */

import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import {
  actionOf,
  type ClusterView,
  type HeldIntent,
  isSupported,
  type MessageNote,
} from '../../../../core/control/index.ts';
import { messageWords, type Slide } from '../../../picture/index.ts';
import { useKeys } from '../input/use-keys.ts';
import {
  crossingShare,
  distance,
  endsOf,
  type Point,
  pointOn,
  type Segment,
  towards,
} from '../motion/geometry.ts';
import type { Transition } from '../motion/transition.ts';
import { translation } from '../motion/traveller.tsx';
import { prefersReducedMotion } from '../motion/use-paced-view.ts';
import { useTermColour } from '../use-term-colour.ts';
import { type Flight, isDetailed } from './flights.ts';
import { isDead } from './is-dead.ts';
import { MessageCard } from './message-card.tsx';
import { MessageMark } from './message-mark.tsx';
import type { Spot } from './message-spots.ts';
import { laneBetween, type StageLayout } from './stage-layout.ts';
import { ArrowHead } from './stage-links.tsx';
import { messageName, TravellingMessage } from './travelling-message.tsx';
import { hopMs, useFlights } from './use-flights.ts';

/** How long a cross marks where a message was lost. */
const crossMs = { running: 350, stopped: 2200 } as const;

interface StageMessagesProps {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly transition: Transition | null;
  readonly layout: StageLayout;
  readonly wall: readonly Segment[];
  readonly isPresent: boolean;
  /** Performs the user's action on a pending message, such as delivering it. Null if the page is read-only. */
  readonly act: ((intent: HeldIntent) => void) | null;
}

export function StageMessages(props: StageMessagesProps): ReactNode {
  const { view, slide, layout, wall, act } = props;
  const { waiting, flights, land } = useFlights(props);
  const hasTerm = view.speed === 0 && slide.shows('terms');
  const [open, setOpen] = useState<{ note: MessageNote; number: number | null } | null>(null);
  useKeys((key) => {
    if (key === 'Escape') setOpen(null);
    return false;
  });
  const changeOf = (number: number) => (type: HeldIntent['type']) => {
    act?.({ type, event: String(number) });
    setOpen(null);
  };
  const openWaiting = waiting.find(({ number }) => number === open?.number);
  const [next] = slide.shows('dashboard') ? view.held : [];
  const courses = flights.map((flight) => ({ flight, ...courseOf(flight, view, layout, wall) }));
  const lost = courses.filter(({ crossMs }) => crossMs !== null && view.speed === 0);
  const arrows = [
    ...lost.map(({ flight, way }) => ({ note: flight.note, end: way.to })),
    ...waiting.map(({ message }) => ({ note: message, end: null })),
  ];
  return (
    <>
      <Lanes layout={layout} arrows={arrows} />
      {waiting.map(({ number, message, spot }) => (
        <WaitingMark
          key={number}
          {...{ number, message, spot, hasTerm }}
          start={laneBetween(layout, message.from, message.to)?.from ?? spot}
          isNext={isSupported(view, 'step') && next?.type === 'message' && next.number === number}
          isOpen={number === open?.number}
          onOpen={() => setOpen({ note: message, number })}
          onChange={changeOf(number)}
        />
      ))}
      {/* Newest first, so that newly added messages cannot trap the Tab key in this list. */}
      {[...courses].reverse().map((course) => (
        <TravellingMessage
          key={course.flight.key}
          {...course}
          hasTerm={hasTerm}
          onOpen={() => setOpen({ note: course.flight.note, number: null })}
          onLanded={() => land(course.flight.key)}
        />
      ))}
      {open && (
        <MessageCard
          key={open.number}
          note={open.note}
          side={sideAwayFrom(layout, open.note)}
          onChange={act && openWaiting ? changeOf(openWaiting.number) : null}
          onClose={() => setOpen(null)}
        />
      )}
    </>
  );
}

/** Returns the path and look of a message's animation. A lost message stops at the partition, cut or dead node. */
function courseOf(
  { note, spot, isDropped }: Flight,
  view: ClusterView,
  layout: StageLayout,
  wall: readonly Segment[],
) {
  const lane = laneBetween(layout, note.from, note.to) ?? {
    from: layout.middle,
    to: layout.middle,
  };
  const crossings = wall.flatMap((piece) => crossingShare(lane, piece) ?? []);
  // Stop short of the partition's wall, because the cross for a lost message is the same red.
  const clearance = (1.2 * layout.em) / (distance(lane.from, lane.to) || 1);
  const cut = pointOn(
    lane,
    crossings.length > 0 ? Math.max(0, Math.min(...crossings) - clearance) : 0.5,
  );
  const end = isDropped && spot ? spot : note.isLost ? cut : lane.to;
  const isLost = note.isLost || isDead(view, note.to);
  return {
    way: { from: spot ?? lane.from, to: end },
    label: spot?.label ?? (layout.isCrowded ? '' : flightLabel(note, view.speed)),
    crossMs: isLost ? crossMs[view.speed === 0 ? 'stopped' : 'running'] : null,
  };
}

/** Labels the moving messages of an election, and in slow motion the rare ones. Entries speak for themselves. */
function flightLabel(note: MessageNote, speed: number): string {
  const { kind, short, label } = messageWords(note);
  if (note.type.startsWith('RequestVote')) return speed === 0 ? label : short;
  const isPlain =
    note.type.startsWith('PreVote') || (note.type.startsWith('Append') && kind !== 'no');
  return isDetailed(speed) && !isPlain ? short : '';
}

function sideAwayFrom(layout: StageLayout, { from, to }: MessageNote): 'left' | 'right' {
  const lane = laneBetween(layout, from, to);
  return lane && pointOn(lane, 0.5).x < layout.size.width / 2 ? 'right' : 'left';
}

interface LanesProps {
  readonly layout: StageLayout;
  /** One arrow per message. `end` is the point where the message is lost, or null if it is still pending. */
  readonly arrows: readonly { readonly note: MessageNote; readonly end: Point | null }[];
}

/** Draws an arrow along each message's path while time is stopped. The arrow ends early if the message is lost. */
function Lanes({ layout, arrows }: LanesProps): ReactNode {
  const termColour = useTermColour();
  const byLink = new Map(arrows.map((arrow) => [`${arrow.note.from} ${arrow.note.to}`, arrow]));
  return (
    <svg className="lanes" width={layout.size.width} height={layout.size.height} aria-hidden="true">
      {[...byLink].map(([key, { note, end }]) => {
        const whole = laneBetween(layout, note.from, note.to);
        const lane =
          whole && end ? { ...whole, to: towards(end, whole.from, layout.em / 2) } : whole;
        return (
          lane && (
            <g key={key} data-term={termColour(note.term)}>
              <line {...endsOf({ ...lane, to: towards(lane.to, lane.from, layout.em / 2) })} />
              <ArrowHead line={lane} size={0.7 * layout.em} />
            </g>
          )
        );
      })}
    </svg>
  );
}

interface WaitingMarkProps {
  readonly number: number;
  readonly message: MessageNote;
  readonly start: Point;
  readonly spot: Spot;
  readonly hasTerm: boolean;
  readonly isNext: boolean;
  readonly isOpen: boolean;
  readonly onOpen: () => void;
  readonly onChange: (type: HeldIntent['type']) => void;
}

function WaitingMark(props: WaitingMarkProps): ReactNode {
  const { number, message, start, spot, hasTerm, isNext, isOpen, onOpen, onChange } = props;
  const ref = useRef<HTMLButtonElement>(null);
  const first = useRef({ translate: translation(start), opacity: 0, offset: 0 });
  // Slide in from the sender.
  useLayoutEffect(() => {
    if (prefersReducedMotion()) return;
    ref.current?.animate([first.current], { duration: hopMs, easing: 'ease-out' });
  }, []);
  const handleKey = ({ key }: KeyboardEvent) => {
    const type = key === 'Enter' ? null : actionOf(key, 'held', 'page');
    if (type) onChange(type);
  };
  return (
    <button
      ref={ref}
      type="button"
      className={isNext ? 'message next' : 'message'}
      data-held={number}
      style={{ translate: translation(spot) }}
      aria-expanded={isOpen}
      title={`${messageName(message)}. Click to see its fields.`}
      onClick={({ shiftKey }) => (shiftKey ? onChange('lose') : onOpen())}
      onKeyDown={handleKey}
    >
      <MessageMark note={message} label={spot.label} hasTerm={hasTerm} isDecoration />
      <span className="spoken">{`${messageName(message)}: ${message.details}`}</span>
    </button>
  );
}
