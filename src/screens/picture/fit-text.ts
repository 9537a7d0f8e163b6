/** Truncates and wraps text in terminal columns, for the terminal UI and for CLI output. wrap-ansi is too slow. */

import { fitsInto, graphemesOf, widthOf } from './text-width.ts';

/** Returns the longest run of `chars`, from the first on, that fits into `columns`. */
function charsThatFit(chars: Iterable<string>, columns: number): string[] {
  const fitting: string[] = [];
  let left = columns;
  for (const char of chars) {
    left -= widthOf(char);
    if (left < 0) break;
    fitting.push(char);
  }
  return fitting;
}

/** Shortens a text to `columns`, ending with `…` when something was cut off. */
export function cut(text: string, columns: number): string {
  if (fitsInto(text, columns)) return text;
  return columns <= 0 ? '' : `${charsThatFit(graphemesOf(text), columns - 1).join('')}…`;
}

export function cutStart(text: string, columns: number): string {
  if (fitsInto(text, columns)) return text;
  const end = charsThatFit([...graphemesOf(text)].reverse(), columns - 1).reverse();
  return columns <= 0 ? '' : `…${end.join('')}`;
}

/**
 * Wraps between words. A word longer than a line is split, and the last of `linesMax` lines is cut, unless
 * `keepsWords` is set.
 */
export function wrap(
  text: string,
  columns: number,
  linesMax: number,
  keepsWords = false,
): string[] {
  if (columns <= 0) return [];
  const lines: string[] = [];
  let rest = text;
  while (!fitsInto(rest, columns) && lines.length < linesMax - 1) {
    const fitting = charsThatFit(graphemesOf(rest), columns).join('').length || 1;
    const space = rest.lastIndexOf(' ', fitting);
    const longWordEnd = keepsWords ? rest.indexOf(' ', fitting) : fitting;
    const end = space > 0 ? space : longWordEnd;
    if (end < 0) break;
    lines.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return [...lines, keepsWords ? rest : cut(rest, columns)];
}

/** Wraps text and indents each line. A long word, such as a path, stays whole so that it can be copied. */
export function wrapIndented(text: string, indent: string, columns = 80): string[] {
  const width = Math.max(1, columns - indent.length);
  return wrap(text.trimStart(), width, Number.POSITIVE_INFINITY, true).map((line) => indent + line);
}
