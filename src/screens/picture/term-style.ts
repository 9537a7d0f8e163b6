import { figureStyle } from './figure-style.ts';
import { onTermFill, type Palette, palettes, spareTermColour, termFills } from './palette.ts';

/**
 * Returns the CSS shared by the web page and the HTML report: the colours of Raft terms and faults, and the figures.
 *
 * `var(--light, a) var(--dark, b)` emulates `light-dark(a, b)`, which Safari lacks before 17.5 and esbuild does not
 * rewrite. The variable set to `initial` yields its fallback, and the empty one yields nothing.
 */
function sharedStyle(): string {
  const terms = termFills.map(
    (fill, at) => `${variable(`--term-${at}`, (palette) => palette.terms[at])}
${variable(`--edge-${at}`, (palette) => palette.edges[at])}
[data-term="${at}"] { --term: var(--term-${at}); --edge: var(--edge-${at}); --fill: ${fill}; }`,
  );
  return `
:root { --light: initial; --dark: ; --on-fill: ${onTermFill}; }
@media (prefers-color-scheme: dark) {
  :root { --light: ; --dark: initial; }
}
${variable('--alert', (palette) => palette.alert)}
${terms.join('\n')}
[data-term="${spareTermColour}"] { --term: var(--quiet); --edge: var(--quiet); --fill: #c5cbd6; }
${figureStyle}`;
}

function variable(name: string, colourIn: (palette: Palette) => string | undefined): string {
  const { light, dark, projector } = palettes;
  return `:root { ${name}: var(--light, ${colourIn(light)}) var(--dark, ${colourIn(dark)}); }
[data-theme="projector"] { ${name}: ${colourIn(projector)}; }`;
}

export const termStyle = sharedStyle();
