/** Builds the HTML and SVG of a report. `markup` escapes every value by default, because recordings are untrusted. */

import { type Drawing, type Figure, termColour } from '../picture/index.ts';

/** Trusted HTML, which `markup` inserts without escaping. */
export class Markup {
  readonly source: string;

  constructor(source: string) {
    this.source = source;
  }
}

type Content = Markup | string | number | readonly Content[];

/**
 * A template tag that escapes its values, for use in element content or a quoted attribute.
 * @example markup`<ul>${names.map((name) => markup`<li>${name}</li>`)}</ul>`
 */
export function markup(parts: TemplateStringsArray, ...values: readonly Content[]): Markup {
  return new Markup(String.raw({ raw: parts }, ...values.map(sourceOf)));
}

/** Returns the items with a separator between them, by default a line break. */
export function joined(items: readonly Markup[], separator = '\n'): Markup {
  return new Markup(items.map(sourceOf).join(separator));
}

function sourceOf(content: Content): string {
  if (content instanceof Markup) return content.source;
  return Array.isArray(content) ? content.map(sourceOf).join('') : escapeHtml(String(content));
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/** Escapes text for HTML, and replaces Unicode control and format characters with `?`. */
function escapeHtml(text: string): string {
  return text
    .replace(/[&<>"']/g, (char) => entities[char] ?? char)
    .replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, '?');
}

/** Renders a figure as static HTML and SVG, for pages that run no script. */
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
