/** Reads a figure as a person would: by where its parts are, and by the names of its rows. */

import type { Figure, SvgPart } from '../../../src/screens/picture/index.ts';

export function partsOf({ drawing }: Figure, kind: RegExp): SvgPart[] {
  return drawing.parts.filter((part) => kind.test(part.kind));
}

/** Returns the coordinates of a path, in their order. */
export function pathOf(part: SvgPart | undefined): number[] {
  return (String(part?.attributes.d).match(/-?[\d.]+/g) ?? []).map(Number);
}

/** A text is centred on a line if its baseline is this far below it. */
export const baseline = 4;

/** Returns the name of the row whose middle is at `y`, give or take `play` pixels. */
export function rowAt({ names }: Figure, y: unknown, play = 0): string | undefined {
  return names.parts.find(
    ({ attributes }) => Math.abs(Number(attributes.y) - baseline - Number(y)) <= play,
  )?.text;
}
