/** The colours of the screen, for a dark and for a light background, at each colour depth. paint.ts uses them. */

import { onTermFill, palettes, termFills } from '../../picture/index.ts';

/** `mono` has no colours, only bold and inverse text, as for a projector or a printout. */
export type Theme = 'light' | 'dark' | 'mono';

/** A background, and the text that is legible on it. */
type Fill = readonly [background: string, text: string];

/** The shades of one colour, as SGR parameters. Where one is missing, the terminal's own colour is used. */
export interface Hue {
  readonly text?: string;
  /** For committed entries and leaders. Without it, they are drawn in inverse video. */
  readonly solid?: Fill;
  /** Like `solid`, but closer to the terminal's background. */
  readonly dim?: Fill;
  /** A muted background, for what is neither an entry nor a leader. Terms have none. */
  readonly soft?: Fill;
  /** The pale background of an entry that may not be committed. The dark theme has none: a dark amber is brown. */
  readonly tint?: Fill;
  /** The dimmed outline of such an entry. It is too weak for text. */
  readonly faded?: string;
}

export interface Colours {
  /** Indexed by `termColour`. */
  readonly terms: readonly Hue[];
  readonly alert: Hue;
  /** The fills of text that has no term. */
  readonly neutral: Hue;
  readonly tones: Readonly<Partial<Record<'quiet' | 'faint' | 'good' | 'accent', string>>>;
}

/** Returns a theme's colours. `depth` is `stdout.getColorDepth()`, in bits. */
export function coloursFor(theme: Theme, depth: number): Colours {
  if (theme === 'mono') return { terms: [], alert: {}, neutral: {}, tones: {} };
  if (depth < 8) return colours16[theme];
  return depth < 24 ? colours256[theme] : trueColours(theme);
}

/** xterm's 16 colours. Yellow, cyan and green are illegible on white, where black and a second blue replace them. */
const colours16: Readonly<Record<'dark' | 'light', Colours>> = {
  dark: {
    terms: ['97', '94', '33', '36', '95', '32'].map((text) => ({ text })),
    alert: { text: '91' },
    neutral: {},
    tones: { quiet: '90', faint: '90', good: '32' },
  },
  light: {
    terms: ['35', '34', '30', '94', '35', '30'].map((text) => ({ text })),
    alert: { text: '31' },
    neutral: {},
    tones: { faint: '90', good: '32' },
  },
};

/** The text on a term's fill. Colour 0 would not do, because terminals redefine it, and brighten it in bold text. */
const onFill = 233;

/** The palette's hues among the 256 indexed colours. The nearest matches would be too alike for colour-blind users. */
const colours256: Readonly<Record<'dark' | 'light', Colours>> = {
  dark: {
    terms: [
      indexedTerm({ text: 218, solid: 218, dim: 139 }),
      indexedTerm({ text: 75, solid: 75, dim: 67 }),
      indexedTerm({ text: 221, solid: 221, dim: 179 }),
      indexedTerm({ text: 79, solid: 79, dim: 72 }),
      indexedTerm({ text: 141, solid: 141, dim: 103 }),
      indexedTerm({ text: 192, solid: 192, dim: 107 }),
    ],
    alert: { text: '38;5;203', soft: indexedFill(52, 210) },
    neutral: { soft: indexedFill(238, 254), dim: indexedFill(245, onFill) },
    tones: { quiet: '38;5;246', faint: '38;5;240', good: '38;5;71', accent: '38;5;251' },
  },
  light: {
    terms: [
      indexedTerm({ text: 90, solid: 218, dim: 182, tint: 225 }),
      indexedTerm({ text: 26, solid: 75, dim: 153, tint: 195 }),
      indexedTerm({ text: 94, solid: 221, dim: 223, tint: 230 }),
      indexedTerm({ text: 23, solid: 79, dim: 152, tint: 158 }),
      indexedTerm({ text: 56, solid: 141, dim: 183, tint: 189 }),
      indexedTerm({ text: 28, solid: 192, dim: 151, tint: 194, onTint: 22 }),
    ],
    alert: { text: '38;5;88', soft: indexedFill(224, 124) },
    neutral: { soft: indexedFill(253, 234), dim: indexedFill(250, onFill) },
    tones: { quiet: '38;5;242', faint: '38;5;249', good: '38;5;28', accent: '38;5;239' },
  },
};

interface IndexedTerm {
  readonly text: number;
  readonly solid: number;
  readonly dim: number;
  readonly tint?: number;
  readonly onTint?: number;
}

function indexedTerm({ text, solid, dim, tint, onTint = text }: IndexedTerm): Hue {
  return {
    text: `38;5;${text}`,
    solid: indexedFill(solid, onFill),
    dim: indexedFill(dim, onFill),
    ...(tint === undefined
      ? { faded: `38;5;${dim}` }
      : { faded: `38;5;${solid}`, tint: indexedFill(tint, onTint) }),
  };
}

function indexedFill(background: number, text: number): Fill {
  return [`48;5;${background}`, `38;5;${text}`];
}

/** A dim fill is a share of the solid one on `ground`. Grey takes the place of black, which would make amber brown. */
const dimFills = {
  dark: { ground: '#62666e', share: 0.6 },
  light: { ground: '#ececec', share: 0.5 },
} as const;

/** A tint is this share of the solid fill on white. */
const tintShare = 0.2;

/** The greys remain indexed colours, whose escape sequences are shorter. */
function trueColours(theme: 'dark' | 'light'): Colours {
  const { ground, share } = dimFills[theme];
  const { terms, alert } = palettes[theme];
  const textOf = (colour: string) => `38;2;${channelsOf(colour).join(';')}`;
  const termOf = (colour: string, fill = colour): Hue => ({
    text: textOf(colour),
    solid: [`48;2;${channelsOf(fill).join(';')}`, textOf(onTermFill)],
    dim: [`48;2;${mix(fill, ground, share)}`, textOf(onTermFill)],
    ...(theme === 'dark'
      ? { faded: `38;2;${mix(fill, ground, share)}` }
      : { faded: textOf(fill), tint: [`48;2;${mix(fill, '#ffffff', tintShare)}`, textOf(colour)] }),
  });
  return {
    ...colours256[theme],
    terms: terms.map((colour, at) => termOf(colour, termFills[at])),
    alert: { ...colours256[theme].alert, text: textOf(alert) },
  };
}

/** Mixes `share` of a colour into `base`, and returns `red;green;blue`. */
function mix(colour: string, base: string, share: number): string {
  const baseChannels = channelsOf(base);
  return channelsOf(colour)
    .map((value, at) => Math.round(value * share + (baseChannels[at] ?? 0) * (1 - share)))
    .join(';');
}

function channelsOf(hexColour: string): number[] {
  return [...Buffer.from(hexColour.slice(1), 'hex')];
}

/** A background colour: red, green and blue, from 0 to 1. */
export type Background = readonly [number, number, number];

/** The light colour numbers in COLORFGBG: white, and all bright colours except dark grey. */
const lightColours: ReadonlySet<string> = new Set(['7', '9', '10', '11', '12', '13', '14', '15']);

/**
 * Picks the theme from the background colour that the terminal reported. Falls back to COLORFGBG, which some terminals
 * set to `foreground;background`, and then to the dark theme.
 */
export function themeFor(background: Background | null, colorFgBg: string | undefined): Theme {
  if (background) {
    const [red, green, blue] = background;
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue > 0.5 ? 'light' : 'dark';
  }
  return lightColours.has(colorFgBg?.split(';').at(-1) ?? '') ? 'light' : 'dark';
}
