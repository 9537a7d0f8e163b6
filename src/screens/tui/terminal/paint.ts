/** Lines of styled text, and their escape sequences for a terminal. */

import { termColour, widthOf } from '../../picture/index.ts';
import { type Colours, coloursFor, type Hue, type Theme } from './theme.ts';

/**
 * A text style. Styles only add emphasis: all information must also be readable in plain text.
 * `strong` is bold, `quiet` is for labels, `faint` for frames and empty tracks, and `accent` for focus and selection.
 */
export type Tone = 'strong' | 'quiet' | 'faint' | 'alert' | 'good' | 'accent';

/** A styled piece of a line. */
export interface Span {
  readonly text: string;
  readonly tone?: Tone;
  /** Gives the text the colour of this Raft term, unless it has a tone other than `strong`. */
  readonly term?: number;
  /** A background in the colour of the alert or the term: see `Hue`. Only a solid one is drawn with 16 colours and in `mono`. */
  readonly fill?: 'solid' | 'soft' | 'tint';
  /** The text, such as a bracket, only substitutes for the fill, and becomes spaces where that can be drawn. */
  readonly standsForFill?: boolean;
  readonly isStruck?: boolean;
  /** The character under a prompt's cursor. It is drawn in inverse video even without colours. */
  readonly isCursor?: boolean;
}

export type Line = readonly Span[];

export type Paint = (line: Line) => string;

export const paintPlain: Paint = (line) =>
  line.map(({ text, isCursor }) => (isCursor ? `\x1b[7m${text}\x1b[27m` : text)).join('');

/** Returns the painter for a terminal. `depth` is `stdout.getColorDepth()`, in bits per pixel. */
export function paintFor(depth: number, theme: Theme): Paint {
  if (depth < 4) return paintPlain;
  const colours = coloursFor(theme, depth);
  return (line) => paintLine(line, colours);
}

/** The ANSI escape (SGR) parameters that set font weight, colours and inverse video. */
type Style = readonly [weight: string, colour: string, background: string, inverse: string];

const plainStyle: Style = ['22', '39', '49', '27'];
const [normal, ownColour, ownBackground, notInverse] = plainStyle;
const bold = '1';
const inverse = '7';

/**
 * Converts a styled line to terminal text, with escape sequences only where the style changes. ink's parsing time is
 * quadratic in a line's length, including escape sequences, and a row of the log panel has a hundred styled spans.
 */
function paintLine(line: Line, colours: Colours): string {
  let painted = '';
  let current = plainStyle;
  for (const span of line) {
    if (span.text === '') continue;
    const filled = fillStyle(span, colours);
    const text = filled && span.standsForFill ? ' '.repeat(widthOf(span.text)) : span.text;
    const wanted = filled ?? textStyle(span, colours);
    const style = text.trim() === '' ? blankStyle(wanted, current) : wanted;
    painted += transition(current, style) + (span.isStruck ? `\x1b[9m${text}\x1b[29m` : text);
    current = style;
  }
  return painted + transition(current, plainStyle);
}

function transition(from: Style, to: Style): string {
  const changes = to.filter((parameter, at) => parameter !== from[at]);
  return changes.length === 0 ? '' : `\x1b[${changes.join(';')}m`;
}

/** Spaces show only their background, so they keep the current weight and colour, which saves escape sequences. */
function blankStyle(wanted: Style, [weight, colour]: Style): Style {
  const [, , background, video] = wanted;
  return video === inverse ? wanted : [weight, colour, background, video];
}

function textStyle(span: Span, colours: Colours): Style {
  const { tone } = span;
  const hasHue = !tone || tone === 'strong' || tone === 'alert';
  const colour = hasHue ? hueOf(span, colours).text : colours.tones[tone];
  // Without a colour of its own, the accent would look like any other text.
  const isBold = tone === 'strong' || (tone === 'accent' && !colour);
  return [
    isBold ? bold : normal,
    colour ?? ownColour,
    ownBackground,
    span.isCursor ? inverse : notInverse,
  ];
}

/**
 * Returns null if the span has no fill, or one that the terminal cannot draw. `quiet` dims a solid fill, and drops others.
 * `faint` turns a tint into a faded outline.
 */
function fillStyle(span: Span, colours: Colours): Style | null {
  const { tone, fill } = span;
  if (!fill) return null;
  const hue = hueOf(span, colours);
  const weight = tone === 'strong' || tone === 'alert' ? bold : normal;
  if (fill === 'tint' && tone === 'faint' && hue.faded)
    return [weight, hue.faded, ownBackground, notInverse];
  const shades = tone === 'quiet' ? fill === 'solid' && hue.dim : hue[fill];
  if (shades) return [weight, shades[1], shades[0], notInverse];
  return fill === 'solid' ? [weight, hue.text ?? ownColour, ownBackground, inverse] : null;
}

function hueOf({ tone, term }: Span, { terms, alert, neutral }: Colours): Hue {
  if (tone === 'alert') return alert;
  return terms[termColour(term) ?? -1] ?? neutral;
}
