/** The colours of the screen, for a dark and for a light background. paint.ts uses them. */

/** `mono` has no colours, only bold and inverse text, as for a projector or a printout. */
export type Theme = 'light' | 'dark' | 'mono';

/** Colours as SGR parameters. `38;5;n` selects from the 256-colour palette, which is the same in all terminals. */
export interface Palette {
  readonly terms: readonly string[];
  readonly alert: string;
  readonly quiet: string;
}

const none: Palette = { terms: [''], alert: '', quiet: '' };

/**
 * The six colours for Raft terms were found by a search: each has a contrast ratio of at least 4.5, and they differ as
 * much as possible from each other, from alerts and from plain text, including for colour-blind users.
 */
const palettes256: Readonly<Record<Theme, Palette>> = {
  dark: {
    terms: ['38;5;48', '38;5;133', '38;5;154', '38;5;33', '38;5;219', '38;5;101'],
    alert: '38;5;202',
    quiet: '38;5;246',
  },
  light: {
    terms: ['38;5;21', '38;5;163', '38;5;18', '38;5;128', '38;5;59', '38;5;53'],
    alert: '38;5;160',
    quiet: '38;5;242',
  },
  mono: none,
};

/** Palettes for terminals with xterm's 16 colours, few of which are readable on a white background. */
const palettes16: Readonly<Record<Theme, Palette>> = {
  dark: { terms: ['36', '33', '32', '95', '97'], alert: '91', quiet: '90' },
  light: { terms: ['34', '35', ''], alert: '31', quiet: '' },
  mono: none,
};

/** Returns the theme's 16-colour or 256-colour palette. `depth` is `stdout.getColorDepth()`, in bits. */
export function paletteFor(theme: Theme, depth: number): Palette {
  return (depth < 8 ? palettes16 : palettes256)[theme];
}

/** A background colour: red, green and blue, from 0 to 1. */
type Background = readonly [number, number, number];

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
