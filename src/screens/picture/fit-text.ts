/**
 * Measures, truncates and wraps text in terminal columns, for the terminal UI and for CLI output. string-width and
 * wrap-ansi would add 35 ms to the start, and take 4 to 100 times as long for the lines of the UI, which are not ASCII.
 */

/** Matches characters of string length 1 that are two terminal columns wide: East Asian ones, and some emoji. */
const widePattern =
  /[\u1100-\u115F\u2E80-\uA4CF\uAC00-\uD7A3\uF900-\uFAFF\uFE10-\uFE19\uFE30-\uFE6F\uFF01-\uFF60\uFFE0-\uFFE6]|(?=[\0-\uFFFF])\p{Emoji_Presentation}/gu;

/** Returns an upper bound on a text's width in terminal columns; zero-width combining marks are counted too. */
export function widthOf(text: string): number {
  return text.length + (text.match(widePattern)?.length ?? 0);
}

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
  if (widthOf(text) <= columns) return text;
  return columns <= 0 ? '' : `${charsThatFit(text, columns - 1).join('')}…`;
}

export function cutStart(text: string, columns: number): string {
  if (widthOf(text) <= columns) return text;
  const end = charsThatFit([...text].reverse(), columns - 1).reverse();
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
  while (widthOf(rest) > columns && lines.length < linesMax - 1) {
    const fitting = charsThatFit(rest, columns).join('').length || 1;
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
