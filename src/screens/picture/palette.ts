/**
 * The colours of Raft terms and of faults, in the terminal UI, the web pages and the HTML report.
 *
 * Red is reserved for faults and losses, so no term is red or orange. Consecutive terms differ from each other and from
 * the red, also for colour-blind users. That is why the red on white leans to crimson: a pure one would match the amber.
 */

export interface Palette {
  /**
   * For text, and indexed by `termColour`: pink, then blue for term 1, amber, teal, violet and lime. Each has a contrast
   * ratio of at least 4.5, or 7 on a projector, even on a tint of itself.
   */
  readonly terms: readonly string[];
  /** For outlines and arrows, which need a contrast ratio of only 3, and so can be more vivid than text. */
  readonly edges: readonly string[];
  readonly alert: string;
}

/** The backgrounds of committed entries and of leaders, in every theme. An amber dark enough for text would be brown. */
export const termFills: readonly string[] = [
  '#fbb3d9',
  '#7db7ff',
  '#ffc145',
  '#5cd9c0',
  '#c0a8ff',
  '#bfe36f',
];

/** The colour of text on any of `termFills`. */
export const onTermFill = '#10131a';

const edgesOnWhite = ['#c93d9f', '#2f74e0', '#d17a00', '#0d8f80', '#8657e0', '#6f9400'];

export const palettes: Readonly<Record<'dark' | 'light' | 'projector', Palette>> = {
  dark: {
    terms: ['#f5b0dc', '#6cb6ff', '#f0b849', '#56d4bc', '#b79cff', '#bce070'],
    edges: termFills,
    alert: '#f7766d',
  },
  light: {
    terms: ['#962a80', '#1f5fc4', '#8a5c00', '#0f7069', '#6f42c1', '#547000'],
    edges: edgesOnWhite,
    alert: '#a00033',
  },
  projector: {
    terms: ['#78106a', '#113eb0', '#684200', '#00534d', '#5124bb', '#325300'],
    edges: edgesOnWhite,
    alert: '#7c0027',
  },
};

/** Terms cycle through this many colours. */
const termColours = 6;

/** Returns the index of a term's colour, which is also its `data-term` in style sheets. Term 0 has no colour. */
export function termColour(term: number | undefined): number | undefined {
  return term ? term % termColours : undefined;
}

/** The index of a grey, which a term gets only from `distinctTermColours`. */
export const spareTermColour = termColours;

/** Returns a `termColour` that gives the ascending `terms` different colours, their usual ones where it can. */
export function distinctTermColours(terms: readonly number[]): typeof termColour {
  const all = Array.from({ length: termColours + 1 }, (_, colour) => colour);
  const colours: (number | undefined)[] = [];
  for (const term of terms) {
    const free = [termColour(term), ...all].find((colour) => !colours.includes(colour));
    colours.push(free ?? colours.at(-all.length));
  }
  return (term) => colours[terms.indexOf(term ?? 0)] ?? termColour(term);
}
