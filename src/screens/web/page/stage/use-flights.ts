/** Decides which Raft messages to draw as waiting and which to animate. */

import { useLayoutEffect, useRef, useState } from 'react';
import { type ClusterView, isSupported, type MessageNote } from '../../../../core/control/index.ts';
import type { Slide } from '../../../picture/index.ts';
import { isReportOf } from '../motion/arrival.ts';
import type { Transition } from '../motion/transition.ts';
import { prefersReducedMotion } from '../motion/use-paced-view.ts';
import { type Flight, flightsFor, flightsMax, isLeftToTransitions, newNotes } from './flights.ts';
import { isDead } from './is-dead.ts';
import { type HeldMessageEvent, type Spot, spotsOf } from './message-spots.ts';
import { clientWayTo, type StageLayout } from './stage-layout.ts';

/** While the cluster's clock is stopped, messages wait between the nodes. They take this long to slide there. */
export const hopMs = 380;

/** A flight that was not drawn to its end is forgotten this long after it. */
const lingeringMsMax = 2500;

export interface NumberedFlight extends Flight {
  readonly key: number;
}

interface Traffic {
  readonly waiting: readonly (HeldMessageEvent & { readonly spot: Spot })[];
  readonly flights: readonly NumberedFlight[];
  /** Must be called when a message's animation has finished. */
  readonly land: (key: number) => void;
}

interface Scene {
  readonly view: ClusterView;
  readonly slide: Slide;
  readonly transition: Transition | null;
  readonly layout: StageLayout;
  /** False while the past is shown. */
  readonly isPresent: boolean;
}

export function useFlights(scene: Scene): Traffic {
  const { view, slide, transition, layout } = scene;
  const [flights, setFlights] = useState<readonly NumberedFlight[]>([]);
  const last = useRef({ ...scene, spots: new Map<number, Spot>() });
  const begun = useRef<readonly NumberedFlight[]>([]);
  const held = view.held.filter(
    (event): event is HeldMessageEvent =>
      event.type === 'message' &&
      slide.messages.includes(event.message) &&
      !transition?.messages?.some(({ number }) => number === event.number),
  );
  const asked = view.nodes.filter(
    ({ requests }) => slide.shows('client') && requests?.notes.length,
  );
  const arrows = held.length > 0 ? asked.map(({ id }) => clientWayTo(layout, id)) : [];
  const kept = last.current.layout === layout ? last.current.spots : new Map();
  const spots = spotsOf(layout, held, kept, arrows);
  useLayoutEffect(() => {
    const before = last.current;
    last.current = { ...scene, spots };
    if (prefersReducedMotion()) return;
    const firstKey = (begun.current.at(-1)?.key ?? 0) + 1;
    const added = [
      ...(transition === before.transition ? [] : flightsOfTransition(scene, before.spots)),
      ...sampledFlights(scene, before, begun.current),
    ].map((flight, at) => ({ ...flight, key: firstKey + at }));
    if (added.length === 0) return;
    begun.current = [...begun.current, ...added].slice(-flightsMax);
    const isOver = ({ endMs }: Flight) => endMs < performance.now() - lingeringMsMax;
    setFlights((shown) => [...shown.filter((one) => !isOver(one)), ...added].slice(-flightsMax));
  });
  return {
    waiting: held.flatMap((event) => {
      const spot = spots.get(event.number);
      return spot ? [{ ...event, spot }] : [];
    }),
    flights: flights.filter(({ note }) => view.speed === 0 || !isOutdated(view, note)),
    land: (key) => setFlights((shown) => shown.filter((flight) => flight.key !== key)),
  };
}

/** A message is animated after it was sent. It would mislead once its sender has died, or its link has been healed. */
function isOutdated(view: ClusterView, { from, to, isLost }: MessageNote): boolean {
  return (
    isDead(view, from) ||
    (isLost && !view.links.some((link) => link.from === from && link.to === to))
  );
}

function flightsOfTransition(scene: Scene, spots: ReadonlyMap<number, Spot>): Flight[] {
  const { messages = [], durationMs = 0, only } = scene.transition ?? {};
  if (only === 'logs') return [];
  const startMs = performance.now();
  return messages.flatMap(({ note, number = -1, isDropped }) => {
    const spot = spots.get(number);
    const isDrawn = spot || scene.slide.shows('messages');
    return isDrawn ? { note, spot, isDropped, startMs, endMs: startMs + durationMs } : [];
  });
}

/** Returns the flights for the messages that the nodes have reported since `before`. */
function sampledFlights(scene: Scene, before: Scene, recent: readonly Flight[]): Flight[] {
  const { view, slide, transition, isPresent } = scene;
  if (view.notes === before.view.notes || !slide.shows('messages')) return [];
  const nowMs = performance.now();
  const notes = newNotes(before.view.notes, view.notes) ?? (isPresent ? view.notes : []);
  if (view.speed === 0) {
    const shown = before.transition?.messages ?? [];
    const unshown = notes.filter((note) => !shown.some((one) => isReportOf(note, one.note)));
    return lostFlights(view, unshown, nowMs);
  }
  const hasTransitions = isSupported(view, 'guarantees');
  const isShown = (note: MessageNote) =>
    !hasTransitions || (!isLeftToTransitions(note, view.speed) && !transition);
  const sample = notes.filter((note) => isShown(note) && !isDead(view, note.to));
  return flightsFor(recent, sample, nowMs, view.speed);
}

/** Returns an animation of one lost message per link, so that losses are visible even while time is stopped. */
function lostFlights(view: ClusterView, notes: readonly MessageNote[], startMs: number): Flight[] {
  const lost = notes.filter(({ isLost, to }) => isLost || isDead(view, to));
  const byLink = new Map(lost.map((note) => [`${note.from} ${note.to}`, note]));
  return [...byLink.values()].map((note) => ({ note, startMs, endMs: startMs + 2 * hopMs }));
}
