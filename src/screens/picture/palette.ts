/**
 * The colours of Raft terms and of faults, in the terminal UI, the web pages and the HTML report.
 *
 * Red is reserved for faults and losses, so no term is red or orange. Consecutive terms differ from each other and from
 * the red, also for colour-blind users. That is why the red on white leans to crimson: a pure one would match the amber.
 * Each colour has a contrast ratio of at least 4.5, or 7 on a projector, even on a tint of itself.
 */

export interface Palette {
  /** Indexed by `termColour`: pink, then blue for term 1, amber, teal, violet and lime. */
  readonly terms: readonly string[];
  readonly alert: string;
}

export const palettes: Readonly<Record<'dark' | 'light' | 'projector', Palette>> = {
  dark: {
    terms: ['#f5b0dc', '#6cb6ff', '#f0b849', '#56d4bc', '#b79cff', '#bce070'],
    alert: '#f7766d',
  },
  light: {
    terms: ['#962a80', '#1f5fc4', '#8a5c00', '#0f7069', '#6f42c1', '#547000'],
    alert: '#a00033',
  },
  projector: {
    terms: ['#78106a', '#113eb0', '#684200', '#00534d', '#5124bb', '#325300'],
    alert: '#7c0027',
  },
};

/** Terms cycle through this many colours. */
const termColours = 6;

/** Returns the index of a term's colour, which is also its `data-term` in style sheets. Term 0 has no colour. */
export function termColour(term: number | undefined): number | undefined {
  return term ? term % termColours : undefined;
}
