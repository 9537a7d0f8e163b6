/**
 * Puts the page together: one HTML document with its style and its script inside, so that it can be sent
 * by mail and opened from a file. The build makes both from the folder `page`.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { termStyle } from '../picture/index.js';
import { baseUrlName, lessonsId } from './lessons-id.js';

const builtFolder = new URL('../../app/web/', import.meta.url);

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

export function pageParts(): PageParts {
  return {
    script: readFileSync(new URL('page.js', builtFolder), 'utf8'),
    style: termStyle + readFileSync(new URL('page.css', builtFolder), 'utf8'),
  };
}

/**
 * Returns the page for a running cluster or a simulated one. `lessons` are the files of the lessons that a
 * simulated cluster can give, by their names. Links point to `baseUrl` while the page has only a local address.
 */
export function pageDocument(
  lessons: Readonly<Record<string, string>> = {},
  baseUrl: string | null = null,
): PageDocument {
  const { script, style } = pageParts();
  const policy = policyOf(script, hashOf(style));
  // No text of a lesson can end the element.
  const json = JSON.stringify(lessons).replaceAll('<', '\\u003c');
  const quotedUrl = baseUrl?.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  const base = quotedUrl ? `<meta name="${baseUrlName}" content="${quotedUrl}">\n` : '';
  const html = `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
${base}<title>Raft</title>
<link rel="icon" href="data:,">
<style>${style}</style>
</head>
<body>
<div id="page"></div>
<script type="application/json" id="${lessonsId}">${json}</script>
<noscript>This page shows a cluster, and needs JavaScript for it.</noscript>
<script type="module">${script}</script>
</body>
</html>
`;
  return { html, policy };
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
