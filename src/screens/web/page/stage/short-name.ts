/** Shortens a node's name where the picture has little room, and keeps the part that tells it from the other names. */

import { widthOf } from '../../../picture/index.ts';

/** Estimates the width of a bold text, in em. It errs on the wide side, because the font is the system's. */
function emsOf(text: string): number {
  const emsOfChar = (char: string) => {
    if (/[…mwMW]/.test(char) || widthOf(char) > 1) return 1;
    return /\p{Lu}/u.test(char) ? 0.8 : 0.68;
  };
  return [...text].reduce((sum, char) => sum + emsOfChar(char), 0);
}

/** A way to shorten: it leaves out the first `skipped` characters, and keeps the last `kept`. */
interface Cut {
  readonly skipped: number;
  readonly kept: number;
}

function shortenedBy({ skipped, kept }: Cut, name: string, ems: number): string {
  if (emsOf(name) <= ems) return name;
  const chars = [...name];
  const withEnd = (end: number) =>
    [
      skipped > 0 ? '…' : '',
      chars.slice(skipped, end).join('').trim(),
      end < chars.length ? '…' : '',
      chars.slice(chars.length - kept).join(''),
    ].join('');
  let end = chars.length - kept;
  while (end > skipped + 1 && emsOf(withEnd(end)) > ems) end -= 1;
  return withEnd(end);
}

/** Names that begin alike mostly end in a number, so these come before any cut that drops the beginning. */
const usualCuts = [0, 1, 2].map((kept) => ({ skipped: 0, kept }));

/** Returns `name` if it is at most `ems` wide, and otherwise a form such as `Wash…`, `foll…2` or `…2 (e…`. */
export function shortName(name: string, nodes: readonly { id: string }[], ems: number): string {
  if (emsOf(name) <= ems) return name;
  const cuts = [...usualCuts, ...[...name].map((_, at) => ({ skipped: at + 1, kept: 0 }))];
  const telling = cuts.find((cut) => {
    const short = shortenedBy(cut, name, ems);
    return nodes.every(({ id }) => id === name || shortenedBy(cut, id, ems) !== short);
  });
  return shortenedBy(telling ?? { skipped: 0, kept: 0 }, name, ems);
}

/** Returns the text for the circle of the node `id`, and its font size as a CSS value. */
export function nameInCircle(
  id: string,
  nodes: readonly { id: string }[],
  { radius, em }: { readonly radius: number; readonly em: number },
): { readonly name: string; readonly fontSize: string } {
  const width = 1.75 * radius;
  // The most that --text-min can be, in any theme.
  const fontMin = Math.max(12, 0.88 * em);
  const name = shortName(id, nodes, width / fontMin);
  const size = Math.min(0.56 * radius, width / emsOf(name));
  return { name, fontSize: `max(var(--text-min), ${size}px)` };
}
