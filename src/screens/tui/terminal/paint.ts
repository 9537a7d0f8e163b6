/** Lines of styled text, and their escape sequences for a terminal. */

import { type Palette, paletteFor, type Theme } from './theme.js';

/** A text style. Styles only add emphasis: all information must also be readable in plain text. */
export type Tone = 'strong' | 'quiet' | 'alert';

/** A styled piece of a line. If `term` is set, the text gets the colour assigned to that Raft term. */
export interface Span {
  readonly text: string;
  readonly tone?: Tone;
  readonly term?: number;
  readonly isHighlighted?: boolean;
}

export type Line = readonly Span[];

export type Paint = (line: Line) => string;

export const paintPlain: Paint = (line) => line.map(({ text }) => text).join('');

/** Returns the painter for a terminal. `depth` is `stdout.getColorDepth()`, in bits per pixel. */
export function paintFor(depth: number, theme: Theme): Paint {
  if (depth < 4) return paintPlain;
  const palette = paletteFor(theme, depth);
  return (line) => paintLine(line, palette);
}

/** The ANSI escape (SGR) parameters that set font weight, colour and highlight. */
type Style = readonly [weight: string, colour: string, highlight: string];

const plainStyle: Style = ['22', '39', '27'];

/**
 * Converts a styled line to terminal text, with escape sequences only where the style changes. ink's parsing time is
 * quadratic in a line's length, including escape sequences, and a row of the log panel has a hundred styled spans.
 */
function paintLine(line: Line, palette: Palette): string {
  let painted = '';
  let current = plainStyle;
  for (const span of line) {
    if (span.text === '') continue;
    const style = styleOf(span, palette);
    painted += transition(current, style) + span.text;
    current = style;
  }
  return painted + transition(current, plainStyle);
}

function transition(from: Style, to: Style): string {
  const changes = to.filter((parameter, at) => parameter !== from[at]);
  return changes.length === 0 ? '' : `\x1b[${changes.join(';')}m`;
}

function styleOf({ tone, term, isHighlighted }: Span, palette: Palette): Style {
  const [normal, ownColour, unhighlighted] = plainStyle;
  const colour = tone === 'alert' || tone === 'quiet' ? palette[tone] : termColour(term, palette);
  const isBold = tone === 'strong' || tone === 'alert';
  return [isBold ? '1' : normal, colour || ownColour, isHighlighted ? '7' : unhighlighted];
}

function termColour(term: number | undefined, { terms }: Palette): string {
  return term ? (terms[term % terms.length] ?? '') : '';
}
