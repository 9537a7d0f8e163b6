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

/** Keeps the last `kept` characters of `text`, and as many of its first as fit. */
function cutTo(text: string, ems: number, kept = 0): string {
  if (emsOf(text) <= ems) return text;
  const [first = '', ...rest] = text;
  const end = `…${rest.splice(rest.length - kept).join('')}`;
  let left = ems - emsOf(first + end);
  const fitting = rest.filter((char) => {
    left -= emsOf(char);
    return left >= 0;
  });
  return `${first}${fitting.join('').trimEnd()}${end}`;
}

/** Returns `name` if it is at most `ems` wide, and otherwise a form such as `Wash…`, `foll…2` or `…2 (e…`. */
export function shortName(name: string, nodes: readonly { id: string }[], ems: number): string {
  if (emsOf(name) <= ems) return name;
  const alike = nodes.map(({ id }) => id).filter((id) => cutTo(id, ems) === cutTo(name, ems));
  // Names that begin alike mostly end in a number.
  const kept = [0, 1, 2].find(
    (count) => new Set(alike.map((id) => cutTo(id, ems, count))).size === alike.length,
  );
  if (kept !== undefined) return cutTo(name, ems, kept);
  const chars = [...name];
  const differing = chars.findIndex((char, at) => alike.some((id) => [...id][at] !== char));
  return differing > 0 ? `…${cutTo(chars.slice(differing).join(''), ems - 1)}` : cutTo(name, ems);
}

/** A name up to this width, such as `top`, would get no narrower with an ellipsis. */
const uncutEms = 2.4;

/** Returns the text for the circle of the node `id`, and its font size as a CSS value. */
export function nameInCircle(
  id: string,
  nodes: readonly { id: string }[],
  { radius, em }: { readonly radius: number; readonly em: number },
): { readonly name: string; readonly fontSize: string } {
  const width = 1.75 * radius;
  // The most that --text-min can be, in any theme.
  const fontMin = Math.max(12, 0.88 * em);
  const name = shortName(id, nodes, Math.max(uncutEms, width / fontMin));
  const size = Math.min(0.56 * radius, width / emsOf(name));
  return { name, fontSize: `max(var(--text-min), ${size}px)` };
}
