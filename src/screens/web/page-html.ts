/**
 * Builds the page as a single HTML document with inline CSS and JavaScript, so that it can be emailed and opened from a
 * file. The build bundles both from the folder `page`.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { packageFile } from '../../node/platform/index.ts';
import { termStyle } from '../picture/index.ts';
import { baseUrlName, challengesUrlName, lessonsId } from './lessons-id.ts';

const builtFolder = packageFile('dist/app/web/');

export interface PageDocument {
  readonly html: string;
  /** The Content-Security-Policy for `html`, which allows only what that document needs. */
  readonly policy: string;
}

interface PageParts {
  readonly script: string;
  readonly style: string;
}

/** Reads a built bundle: `page` for the cluster UI, or `lab` for the lab's challenges and failure replays. */
export function pageParts(bundle: 'page' | 'lab' | 'exercise' = 'page'): PageParts {
  return {
    script: readFileSync(new URL(`${bundle}.js`, builtFolder), 'utf8'),
    style: termStyle + readFileSync(new URL(`${bundle}.css`, builtFolder), 'utf8'),
  };
}

/**
 * Returns the page for a running or simulated cluster. `lessons` maps names to the lesson files to embed for a
 * simulation. When the page is opened locally, copied links point to `baseUrl`. `challengesUrl` is the relative URL of
 * the challenges page, if that is published too.
 */
export function pageDocument(
  lessons: Readonly<Record<string, string>> = {},
  baseUrl: string | null = null,
  challengesUrl: string | null = null,
): PageDocument {
  const meta = { [baseUrlName]: baseUrl, [challengesUrlName]: challengesUrl };
  return documentOf(pageParts(), { title: 'Raft', meta, data: { [lessonsId]: lessons } });
}

interface DocumentContents {
  readonly title: string;
  /** The contents of the `meta` elements, by name. Null values are omitted. */
  readonly meta: Readonly<Record<string, string | null>>;
  /** Values to embed as JSON for the page's script, keyed by element id. */
  readonly data: Readonly<Record<string, unknown>>;
}

export function documentOf(
  { script, style }: PageParts,
  { title, meta, data }: DocumentContents,
): PageDocument {
  const policy = policyOf(script, hashOf(style));
  const metas = Object.entries(meta).map(([name, content]) =>
    content ? `<meta name="${name}" content="${asHtml(content)}">\n` : '',
  );
  // Escape `<`, so that the data cannot close its script element.
  const elements = Object.entries(data).map(
    ([id, value]) =>
      `${dataTagOf(id)}${JSON.stringify(value).replaceAll('<', '\\u003c')}</script>\n`,
  );
  const html = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
${metas.join('')}<title>${asHtml(title)}</title>
<link rel="icon" href="data:,">
<style>${style}</style>
</head>
<body>
<div id="page"></div>
${elements.join('')}<noscript>This page shows a cluster, and needs JavaScript for it.</noscript>
<script type="module">${script}</script>
</body>
</html>
`;
  return { html, policy };
}

export function dataTagOf(id: string): string {
  return `<script type="application/json" id="${id}">`;
}

function asHtml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}

/** Returns the Content-Security-Policy. `styles` is the value of its `style-src` directive. */
export function policyOf(script: string, styles: string): string {
  return [
    "default-src 'none'",
    `script-src ${hashOf(script)}`,
    `style-src ${styles}`,
    "connect-src 'self'",
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

function hashOf(text: string): string {
  return `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
}
