/** Writes a drawing as text, for pages that run no script. */

import { type Drawing, termColour } from '../picture/index.js';
import { type Markup, markup } from './html.js';

/** Returns the drawing as an SVG element. */
export function drawingSvg({ width, height, parts }: Drawing, label: string): Markup {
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
  return markup`<svg class="space-time" ${size} role="img" aria-label="${label}">${elements}</svg>`;
}
