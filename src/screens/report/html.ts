/** Builds the HTML and SVG of a report. `markup` escapes every value by default, because recordings are untrusted. */

/** Trusted HTML, which `markup` inserts without escaping. */
export class Markup {
  constructor(readonly source: string) {}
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
