/** Positions pending messages on their links while time is stopped, clear of each other, the nodes and the client's arrows. */

import type { HeldEvent } from '../../../../core/control/index.ts';
import { messageWords } from '../../../picture/index.ts';
import {
  type Box,
  boxesMeet,
  distanceToBox,
  grown,
  type Point,
  pointOn,
  sharesIn,
  shifted,
} from '../motion/geometry.ts';
import { carriedCells } from './carried-cells.ts';
import { laneBetween, type StageLayout } from './stage-layout.ts';

export type HeldMessageEvent = Extract<HeldEvent, { readonly type: 'message' }>;

export interface Spot extends Box {
  /** The longest version of the message's label that fits. */
  readonly label: string;
}

/** Candidate positions for a message icon: fractions of the way along its link, and sideways offsets in em. */
const shares = [0.65, 0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2, 0.9, 0.1];
const sideways = [0, 0.8, -0.8, -1.2, 1.5, -2.2, 2.4, -3.2, 3.2];
/** The space kept free for the arrowhead, which shows the message's direction. */
const arrowEms = 0.5;
/** The dimensions of a message icon, in em. Must match messages.css. */
const markEms = {
  char: 0.53,
  labelled: 1.2,
  cell: 2.05,
  termChars: 6,
  bare: 1.6,
  height: 2.3,
} as const;

/** A message's labels, from the longest to none. */
const labelLengths = ['label', 'short', 'none'] as const;

/**
 * Returns the positions by message number. Messages that have a position in `before` keep it, unless their labels
 * leave no room for another message.
 */
export function spotsOf(
  layout: StageLayout,
  waiting: readonly HeldMessageEvent[],
  before: ReadonlyMap<number, Spot>,
  arrows: readonly (readonly Point[])[] = [],
): Map<number, Spot> {
  const lines = arrows.flatMap((way) => way.map((to, at) => ({ from: way[at - 1] ?? to, to })));
  const isClear = (spot: Spot) =>
    lines.every((line) => !sharesIn(line, grown(spot, layout.em / 2)));
  const kept = [...before].filter(
    ([known, spot]) => isClear(spot) && waiting.some(({ number }) => number === known),
  );
  const scene = { layout, waiting, isClear };
  const first = place(scene, new Map(kept), labelLengths);
  if (!first.coversWords) return first.spots;
  const shortened = [1, 2].map((from) => place(scene, new Map(), labelLengths.slice(from)));
  return (shortened.find(({ coversWords }) => !coversWords) ?? first).spots;
}

interface Scene {
  readonly layout: StageLayout;
  readonly waiting: readonly HeldMessageEvent[];
  /** Whether a position is clear of the client's arrows. */
  readonly isClear: (spot: Spot) => boolean;
}

/** Adds the missing positions to `spots`. Each message gets the first of `lengths` that fits. */
function place(
  { layout, waiting, isClear }: Scene,
  spots: Map<number, Spot>,
  lengths: readonly (typeof labelLengths)[number][],
): { spots: Map<number, Spot>; coversWords: boolean } {
  let coversWords = false;
  for (const { number, message } of waiting) {
    const lane = laneBetween(layout, message.from, message.to);
    if (spots.has(number) || !lane) continue;
    const { em, places, labels, radius } = layout;
    const texts = { ...messageWords(message), none: '' };
    const points = sideways.flatMap((by) =>
      shares.map((share) => pointOn(shifted(lane, by * em), share)),
    );
    const tried = lengths.flatMap((length) => {
      const text = texts[length];
      const words = markEms.labelled + markEms.char * Math.max(text.length, markEms.termChars);
      const mark = Math.max(markEms.bare, markEms.cell * carriedCells(message).length);
      const width = em * (mark + (text === '' ? 0 : words));
      return points.map((point) => ({ ...point, width, height: em * markEms.height, label: text }));
    });
    const taken = [...spots.values(), ...labels.values()];
    const isApart = (spot: Spot) => taken.every((box) => !boxesMeet(spot, box));
    const isFree = (spot: Spot) =>
      distanceToBox(lane.to, spot) > arrowEms * em &&
      isApart(spot) &&
      [...places.values()].every((place) => distanceToBox(place, spot) > radius);
    const clear = tried.filter(isClear);
    // In a crowd, a message may cover an arrow or the edge of a node, but not words.
    const fitting = clear.find(isFree) ?? tried.find((one) => one.label === '' && isApart(one));
    coversWords ||= !fitting;
    const spot = fitting ?? tried.at(-1 - (number % shares.length));
    if (spot) spots.set(number, spot);
  }
  return { spots, coversWords };
}
