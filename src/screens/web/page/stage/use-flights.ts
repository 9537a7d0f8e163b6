/** Decides which Raft messages to draw as waiting and which to animate, by comparing successive cluster states. */

import { useLayoutEffect, useRef, useState } from 'react';
import { type ClusterView, isCutFrom, type MessageNote } from '../../../../core/control/index.js';
import type { Slide } from '../../../picture/index.js';
import { type Flight, flightsFor, flightsMax, newNotes } from './flights.js';
import { type MessageOnHold, type Spot, spotsOf } from './message-spots.js';
import { clientWayTo, type StageLayout } from './stage-layout.js';

/**
 * While the cluster's clock is stopped, pending messages are drawn parked between the nodes. This is how long a message
 * takes to slide to or from that spot. It is short, because lessons step through messages quickly.
 */
export const hopMs = 380;

export interface NumberedFlight extends Flight {
  readonly key: number;
}

interface Traffic {
  readonly waiting: readonly (MessageOnHold & { readonly spot: Spot })[];
  readonly flights: readonly NumberedFlight[];
  /** Must be called when a message's animation has finished. */
  readonly land: (key: number) => void;
}

/** Returns the waiting and moving Raft messages to draw. `isPresent` is false while the past is being replayed. */
export function useFlights(
  view: ClusterView,
  layout: StageLayout,
  isPresent: boolean,
  slide?: Slide,
): Traffic {
  const [flights, setFlights] = useState<readonly NumberedFlight[]>([]);
  const last = useRef({ view, layout, spots: new Map<number, Spot>() });
  const begun = useRef<readonly NumberedFlight[]>([]);
  const held = waitingIn(view).filter(({ message }) => slide?.messages.includes(message) ?? true);
  const asked = slide ? [] : view.nodes.filter(({ requests }) => requests?.notes.length);
  const arrows = asked.map(({ id }) => clientWayTo(layout, id));
  const kept = last.current.layout === layout ? last.current.spots : new Map();
  const spots = spotsOf(layout, held, kept, arrows);
  useLayoutEffect(() => {
    const before = last.current;
    last.current = { view, layout, spots };
    if (before.view === view || prefersReducedMotion() || slide?.shows('messages') === false)
      return;
    const nowMs = performance.now();
    const notes = newNotes(before.view.notes, view.notes) ?? (isPresent ? view.notes : []);
    const released = releasedFlights(before.view, before.spots, view, nowMs);
    const unshown = notes.filter((note) => !released.some((one) => isSameNote(note, one.note)));
    const sent =
      view.speed > 0
        ? flightsFor(begun.current, notes, nowMs, view.speed)
        : lostFlights(view, unshown, nowMs + (released.length > 0 ? hopMs : 0));
    const firstKey = (begun.current.at(-1)?.key ?? 0) + 1;
    const added = [...released, ...sent].map((flight, at) => ({ ...flight, key: firstKey + at }));
    if (added.length === 0) return;
    begun.current = [...begun.current, ...added].slice(-flightsMax);
    setFlights((shown) => [...shown, ...added].slice(-flightsMax));
  });
  return {
    waiting: held.flatMap((event) => {
      const spot = spots.get(event.number);
      return spot ? [{ ...event, spot }] : [];
    }),
    flights,
    land: (key) => setFlights((shown) => shown.filter((flight) => flight.key !== key)),
  };
}

export function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

function waitingIn({ held }: ClusterView): MessageOnHold[] {
  return held.filter((event) => event.type === 'message');
}

/** Returns the animations for the messages that were pending in `before` and no longer are. */
function releasedFlights(
  before: ClusterView,
  spots: ReadonlyMap<number, Spot>,
  view: ClusterView,
  nowMs: number,
): Flight[] {
  const still = new Set(waitingIn(view).map(({ number }) => number));
  const lost = lostCount(view) > lostCount(before) ? view.notes.at(-1) : undefined;
  return waitingIn(before).flatMap(({ number, message }) => {
    const spot = spots.get(number);
    const { from, to } = message;
    const isPaused = view.nodes.some(({ id, state }) => id === to && state === 'paused');
    if (still.has(number) || !spot || isPaused) return [];
    const isLost =
      (isCutFrom(view, from, to) && !isCutFrom(before, from, to)) || isSameNote(lost, message);
    const note = { ...message, isLost };
    return [{ note, startMs: nowMs, endMs: nowMs + hopMs, waited: { spot, number } }];
  });
}

function lostCount({ notes }: ClusterView): number {
  return notes.filter(({ isLost }) => isLost).length;
}

/** True if `lost` is a second report of the message `note`, which the Raft lab emits when it drops the message. */
function isSameNote(lost: MessageNote | undefined, note: MessageNote): boolean {
  const fields = ['from', 'to', 'type', 'term', 'details'] as const;
  return lost?.isLost === true && fields.every((field) => lost[field] === note[field]);
}

/** Returns an animation of one lost message per link, so that losses are visible even while time is stopped. */
function lostFlights(view: ClusterView, notes: readonly MessageNote[], startMs: number): Flight[] {
  const lost = notes.filter(({ isLost, to }) => isLost || isDead(view, to));
  const byLink = new Map(lost.map((note) => [`${note.from} ${note.to}`, note]));
  return [...byLink.values()].map((note) => ({ note, startMs, endMs: startMs + 2 * hopMs }));
}

export function isDead({ nodes }: ClusterView, node: string): boolean {
  return nodes.some(({ id, state }) => id === node && state === 'dead');
}
