import { figureStyle } from './figure-style.js';

/**
 * CSS shared by the web page and the HTML report: the colours of Raft terms, and the figures.
 *
 * Hue is reserved for terms, and red for faults and losses, so no term is red or orange. Consecutive terms are far
 * apart in hue. Each colour has a contrast ratio of at least 4.5, or 7 in the projector theme.
 *
 * `var(--light, a) var(--dark, b)` emulates `light-dark(a, b)`, which Safari lacks before 17.5 and esbuild does not
 * rewrite. The variable set to `initial` yields its fallback, and the empty one yields nothing.
 */
export const termStyle = `
:root { --light: initial; --dark: ; }
@media (prefers-color-scheme: dark) {
  :root { --light: ; --dark: initial; }
}
:root {
  --term-1: var(--light, #2456d6) var(--dark, #8ab4ff);
  --term-2: var(--light, #856000) var(--dark, #ecc94b);
  --term-3: var(--light, #0b6e66) var(--dark, #5fdccb);
  --term-4: var(--light, #6238d1) var(--dark, #bba4ff);
  --term-5: var(--light, #42700e) var(--dark, #a5dc62);
  --term-0: var(--light, #a21caf) var(--dark, #f29cf5);
}
[data-theme="projector"] {
  --term-1: #1a45b8;
  --term-2: #6b4e00;
  --term-3: #045c55;
  --term-4: #5226bd;
  --term-5: #315c05;
  --term-0: #87109a;
}
[data-term="0"] { --term: var(--term-0); }
[data-term="1"] { --term: var(--term-1); }
[data-term="2"] { --term: var(--term-2); }
[data-term="3"] { --term: var(--term-3); }
[data-term="4"] { --term: var(--term-4); }
[data-term="5"] { --term: var(--term-5); }
${figureStyle}`;
