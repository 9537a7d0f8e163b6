import { figureStyle } from './figure-style.js';

/**
 * The style sheet of what the page and the report draw alike: the colours of terms, and the figures.
 *
 * A hue means a term and nothing else, and red means a fault or a loss, so no term is red or orange. Terms that follow
 * each other are far apart in hue. Each has a contrast of 4.5 or more, and of 7 on a projector.
 */
export const termStyle = `
:root {
  --term-1: light-dark(#2456d6, #8ab4ff);
  --term-2: light-dark(#856000, #ecc94b);
  --term-3: light-dark(#0b6e66, #5fdccb);
  --term-4: light-dark(#6238d1, #bba4ff);
  --term-5: light-dark(#42700e, #a5dc62);
  --term-0: light-dark(#a21caf, #f29cf5);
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
