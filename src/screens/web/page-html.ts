/**
 * Puts the page together: one HTML document with its style and its script inside, so that it can be sent
 * by mail and opened from a file. The build makes both from the folder `page`.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { packageFile } from '../../node/platform/index.js';
import { termStyle } from '../picture/index.js';
import { baseUrlName, challengesUrlName, lessonsId } from './lessons-id.js';

const builtFolder = packageFile('dist/app/web/');

export interface PageDocument {
  readonly html: string;
  /** The Content-Security-Policy that allows this document, and nothing else. */
  readonly policy: string;
}

/** What makes a document alive. */
interface PageParts {
  readonly script: string;
  readonly style: string;
}

/** `page` shows a cluster, and `lab` the challenges and the failures of the lab. */
export function pageParts(bundle: 'page' | 'lab' = 'page'): PageParts {
  return {
    script: readFileSync(new URL(`${bundle}.js`, builtFolder), 'utf8'),
    style: termStyle + readFileSync(new URL(`${bundle}.css`, builtFolder), 'utf8'),
  };
}

/**
 * Returns the page for a running cluster or a simulated one. `lessons` are the files of the lessons that a
 * simulated cluster can give, by their names. Links point to `baseUrl` while the page has only a local address.
 * `challengesUrl` is the relative address of the challenges, where they are published beside it.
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
  /** The `meta` elements by their names. Null leaves one out. */
  readonly meta: Readonly<Record<string, string | null>>;
  /** What the script reads, as JSON by the ids of its elements. */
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
  // No text can end its element.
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

/** `styles` are the sources that the policy allows for styles. */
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
