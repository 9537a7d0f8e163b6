/**
 * Turns values of a view into text and fits text into columns. quantities.ts formats numbers.
 */

import {
  formatAddress,
  isSupported,
  type NodeState,
  type NodeView,
  type Supporting,
} from '../../../core/control/index.js';
import { phaseGlyphs, phaseOf, phaseText } from '../../picture/index.js';
import type { Line, Span } from '../terminal/paint.js';

/** The text shown in place of a missing value. */
export const noValue = '-';

export function stateWord(state: NodeState): string {
  return state === 'running' ? state : phaseText(state);
}

/** Returns one character for the role of a running node, or for the state of any other. */
export function nodeGlyph(node: NodeView): string {
  return phaseGlyphs[phaseOf(node)];
}

/** Returns one line for the help: each role with its glyph. */
export function glyphLegend(view: Supporting): string {
  const roles = [
    ...(['leader', 'follower', 'candidate'] as const),
    ...(isSupported(view, 'preVote') ? (['preCandidate'] as const) : []),
    ...(isSupported(view, 'guarantees') ? (['learner'] as const) : []),
  ];
  return roles.map((role) => phaseText(role, view)).join('  ');
}

export function addressOf({ host, respPort }: NodeView): string {
  return respPort === null ? noValue : formatAddress({ host, port: respPort });
}

export function portOf({ respPort }: NodeView): string {
  return respPort === null ? noValue : `:${respPort}`;
}

/**
 * Replaces line ends, tabs and control characters by spaces: in foreign text they could corrupt the
 * screen.
 */
export function oneLine(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\s]+/gu, ' ').trim();
}

/** The characters of one UTF-16 code unit that take two cells: East Asian ones, and some emoji. */
const widePattern =
  /[\u1100-\u115F\u2E80-\uA4CF\uAC00-\uD7A3\uF900-\uFAFF\uFE10-\uFE19\uFE30-\uFE6F\uFF01-\uFF60\uFFE0-\uFFE6]|(?=[\0-\uFFFF])\p{Emoji_Presentation}/gu;

/** Returns the cells that a text takes at most. Combining marks are counted, which errs on the safe side. */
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

/** Shortens a text to its last `columns`, beginning with `…` when something was cut off. */
export function cutStart(text: string, columns: number): string {
  if (widthOf(text) <= columns) return text;
  const end = charsThatFit([...text].reverse(), columns - 1).reverse();
  return columns <= 0 ? '' : `…${end.join('')}`;
}

export function lengthOf(line: Line): number {
  return line.reduce((sum, { text }) => sum + widthOf(text), 0);
}

export function cutLine(line: Line, columns: number): Line {
  if (lengthOf(line) <= columns) return line;
  const spans: Span[] = [];
  let left = columns;
  for (const span of line) {
    if (left <= 0) break;
    // A span that fits exactly is cut too, because more follows and the `…` needs a cell.
    if (widthOf(span.text) >= left)
      return [...spans, { ...span, text: cut(`${span.text} `, left) }];
    spans.push(span);
    left -= widthOf(span.text);
  }
  return spans;
}

/** Highlights a line up to the right edge. */
export function asSelectedLine(line: Line, columns: number): Line {
  const rest = { text: ' '.repeat(Math.max(0, columns - lengthOf(line))) };
  return [...line, rest].map((span) => ({ ...span, isHighlighted: true }));
}

/** Wraps between words, or within a word longer than a line. The last of `linesMax` may be cut. */
export function wrap(text: string, columns: number, linesMax: number): string[] {
  if (columns <= 0) return [];
  const lines: string[] = [];
  let rest = text;
  while (widthOf(rest) > columns && lines.length < linesMax - 1) {
    const fitting = charsThatFit(rest, columns).join('').length || 1;
    const space = rest.lastIndexOf(' ', fitting);
    const end = space > 0 ? space : fitting;
    lines.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return [...lines, cut(rest, columns)];
}

/** Colours each `term 5` or `epoch 5` in a sentence with the colour of that term. */
export function tintTerms(text: string): Line {
  return text.split(/(\b(?:term|epoch) \d+)/).map((part): Span => {
    const term = /^(?:term|epoch) (\d+)$/.exec(part)?.[1];
    return term === undefined ? { text: part } : { text: part, term: Number(term) };
  });
}

/** Returns a heading: the text, then a rule to the right edge. */
export function headLine(heading: string, columns: number): Line {
  const text = cut(heading, columns);
  const left = Math.max(0, columns - widthOf(text));
  return [
    { text, tone: 'strong' },
    { text: ` ${'─'.repeat(left)}`.slice(0, left), tone: 'quiet' },
  ];
}
