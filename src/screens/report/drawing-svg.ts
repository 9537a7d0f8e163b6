/** Renders a figure as static HTML and SVG, for pages that run no script. */

import { type Drawing, type Figure, termColour } from '../picture/index.js';
import { type Markup, markup } from './html.js';

export function figureHtml({ label, names, drawing, legend }: Figure): Markup {
  const items = legend.map(
    ({ sample, text }) => markup`<span>${sample ? drawingSvg(sample) : ''}${text}</span>`,
  );
  return markup`<figure class="figure">
<div class="figure-rows" tabindex="0" role="img" aria-label="${label}">${drawingSvg(names)}${drawingSvg(drawing)}</div>
<figcaption>${items}</figcaption>
</figure>`;
}

function drawingSvg({ width, height, parts }: Drawing): Markup {
  const elements = parts.map(({ tag, kind, term, attributes, title, text = '' }) => {
    const colour = termColour(term);
    const all = {
      class: kind,
      ...(colour === undefined ? {} : { 'data-term': colour }),
      ...attributes,
    };
    const written = Object.entries(all).map(([name, value]) => markup` ${name}="${value}"`);
    const titleText = title === undefined ? '' : markup`<title>${title}</title>`;
    return markup`<${tag}${written}>${titleText}${text}</${tag}>`;
  });
  const size = markup`width="${width}" height="${height}" viewBox="0 0 ${width} ${height}"`;
  return markup`<svg class="drawing" ${size} aria-hidden="true">${elements}</svg>`;
}
