/** The colours of the screen, for a dark and for a light background, at each colour depth. paint.ts uses them. */

import { palettes } from '../../picture/index.js';

/** `mono` has no colours, only bold and inverse text, as for a projector or a printout. */
export type Theme = 'light' | 'dark' | 'mono';

/** The shades of one colour, as SGR parameters. Where one is missing, the terminal's own colour is used. */
export interface Hue {
  readonly text?: string;
  /** A muted background, and the text of this hue that is legible on it. */
  readonly soft?: readonly [background: string, text: string];
  /** Like `soft`, but closer to the terminal's background. */
  readonly dim?: readonly [background: string, text: string];
}

export interface Colours {
  /** Indexed by `termColour`. */
  readonly terms: readonly Hue[];
  readonly alert: Hue;
  /** The fills of text that has no term. */
  readonly neutral: Hue;
  /** Ordinary text on a soft fill, where the terminal's own foreground may be too weak. */
  readonly onSoft?: string;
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

/** The palette's hues among the 256 indexed colours. The nearest matches would be too alike for colour-blind users. */
const colours256: Readonly<Record<'dark' | 'light', Colours>> = {
  dark: {
    terms: [
      indexedHue(218, [53, 218], [235, 175]),
      indexedHue(75, [24, 153], [235, 110]),
      indexedHue(221, [58, 221], [235, 137]),
      indexedHue(79, [23, 122], [235, 73]),
      indexedHue(141, [60, 225], [235, 140]),
      indexedHue(192, [22, 192], [235, 107]),
    ],
    alert: indexedHue(203, [52, 210], [235, 174]),
    neutral: { soft: ['48;5;238', '38;5;254'], dim: ['48;5;235', '38;5;246'] },
    onSoft: '38;5;254',
    tones: { quiet: '38;5;246', faint: '38;5;240', good: '38;5;71', accent: '38;5;251' },
  },
  light: {
    terms: [
      indexedHue(90, [225, 90], [255, 96]),
      indexedHue(26, [153, 19], [255, 25]),
      indexedHue(94, [223, 58], [255, 94]),
      indexedHue(23, [152, 23], [255, 23]),
      indexedHue(56, [189, 56], [255, 60]),
      indexedHue(28, [193, 22], [255, 58]),
    ],
    alert: indexedHue(88, [224, 124], [255, 95]),
    neutral: { soft: ['48;5;253', '38;5;234'], dim: ['48;5;255', '38;5;241'] },
    onSoft: '38;5;234',
    tones: { quiet: '38;5;242', faint: '38;5;249', good: '38;5;28', accent: '38;5;239' },
  },
};

type IndexedFill = readonly [background: number, text: number];

function indexedHue(text: number, soft: IndexedFill, dim: IndexedFill): Hue {
  const fill = ([back, front]: IndexedFill) => [`48;5;${back}`, `38;5;${front}`] as const;
  return { text: `38;5;${text}`, soft: fill(soft), dim: fill(dim) };
}

/** Fills are a share of a colour on `ground`. The text on a dim fill is mixed with `grey`. */
const tints = {
  dark: { ground: '#080c12', grey: '#909090', softShare: 0.28, dimShare: 0.15 },
  light: { ground: '#ffffff', grey: '#686868', softShare: 0.3, dimShare: 0.13 },
} as const;

/** The greys remain indexed colours, whose escape sequences are shorter. */
function trueColours(theme: 'dark' | 'light'): Colours {
  const { ground, grey, softShare, dimShare } = tints[theme];
  const hueOf = (colour: string, bright = colour): Hue => {
    const text = `38;2;${channelsOf(colour).join(';')}`;
    return {
      text,
      soft: [`48;2;${mix(bright, ground, softShare)}`, text],
      dim: [`48;2;${mix(bright, ground, dimShare)}`, `38;2;${mix(colour, grey, dimShare)}`],
    };
  };
  const { terms, alert } = palettes[theme];
  // Both themes mix their fills from the bright colours, because tints of the deep ones look muddy.
  return {
    ...colours256[theme],
    terms: terms.map((colour, at) => hueOf(colour, palettes.dark.terms[at])),
    alert: hueOf(alert, palettes.dark.alert),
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
