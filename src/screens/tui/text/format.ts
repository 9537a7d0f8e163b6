/** Formats cluster state as text, and fits text into columns. quantities.ts formats numbers. */

import {
  type Capabilities,
  formatAddress,
  isSupported,
  type NodeState,
  type NodeView,
} from '../../../core/control/index.ts';
import { cut, phaseText, widthOf } from '../../picture/index.ts';
import type { Line, Span, Tone } from '../terminal/paint.ts';

export const noValue = '-';

export function stateWord(state: NodeState): string {
  return state === 'running' ? state : phaseText(state);
}

/** Returns the help screen's legend of the symbols that stand for Raft roles. */
export function glyphLegend(view: Capabilities): string {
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
 * Replaces line breaks, tabs and control characters with spaces, so untrusted text cannot corrupt the screen. Joiners
 * and tags stay, because they are parts of emoji and of Persian words.
 */
export function oneLine(text: string): string {
  return text.replace(/[[\p{Cc}\p{Cf}\s]--[\p{Join_Control}\u{e0020}-\u{e007f}]]+/gv, ' ').trim();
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
    // Truncate even text that fits exactly, because more follows and the ellipsis needs a column.
    if (widthOf(span.text) >= left)
      return [...spans, { ...span, text: cut(`${span.text} `, left) }];
    spans.push(span);
    left -= widthOf(span.text);
  }
  return spans;
}

/** Colours each `term 5` or `epoch 5` in a sentence with the colour of that term. */
export function tintTerms(text: string): Line {
  return text.split(/(\b(?:term|epoch) \d+)/).map((part): Span => {
    const term = /^(?:term|epoch) (\d+)$/.exec(part)?.[1];
    return term === undefined ? { text: part } : { text: part, term: Number(term) };
  });
}

/** Puts `label` before the first of some wrapped lines, and indents the others. Without a tone, terms are tinted. */
export function labelled(label: Span, texts: readonly string[], tone?: Tone): Line[] {
  const indent = { ...label, text: ' '.repeat(label.text.length) };
  return texts.map((text, at) => [
    at === 0 ? label : indent,
    ...(tone ? [{ text, tone }] : tintTerms(text)),
  ]);
}

/** Returns a heading: the text, then a rule to the right edge. */
export function headLine(heading: string, columns: number): Line {
  const text = cut(heading, columns);
  const left = Math.max(0, columns - widthOf(text));
  return [
    { text, tone: 'strong' },
    { text: ` ${'─'.repeat(left)}`.slice(0, left), tone: 'faint' },
  ];
}

export function quiet(text: string): Span {
  return { text, tone: 'quiet' };
}

export function strong(text: string): Span {
  return { text, tone: 'strong' };
}

export function alert(text: string): Span {
  return { text, tone: 'alert' };
}

/** Joins two parts with the spaces that make them `columns` wide. With one part empty, it aligns the other. */
export function spread(left: Line, right: Line, columns: number): Line {
  const gap = Math.max(0, columns - lengthOf(left) - lengthOf(right));
  return [...left, { text: ' '.repeat(gap) }, ...right];
}

/** Returns the first of several wordings that fits, or else the last one, cut. */
export function firstThatFits(lines: readonly Line[], columns: number): Line {
  return lines.find((line) => lengthOf(line) <= columns) ?? cutLine(lines.at(-1) ?? [], columns);
}

/** Renders hints such as `x kill`, in which the first word is the key. */
export function keyHints(hints: readonly string[]): Line {
  return hints.flatMap((hint, at) => {
    const [key = '', ...words] = hint.split(' ');
    return [{ text: at === 0 ? '' : '  ' }, strong(key), quiet(` ${words.join(' ')}`)];
  });
}
