/**
 * Brings the report of a recording to life: with the page and the recording inside, it plays the run. Without
 * a script it remains readable.
 */

import { gzipSync } from 'node:zlib';
import { type PageDocument, pageParts, policyOf } from './page-html.js';

/** The size of a recording from which on its report would be too large for browsers. */
export const recordingBytesMax = 64 * 1024 ** 2;

const readingPolicy = "default-src 'none'; style-src 'unsafe-inline'";

/**
 * `report` is the page of src/engines/recording, and `recording` the text that it was made from, or null for a report
 * that only is read.
 */
export function liveReport(report: string, recording: string | null): PageDocument {
  if (recording === null) return { html: report, policy: readingPolicy };
  const { script, style } = pageParts();
  const packed = gzipSync(recording).toString('base64');
  const policy = policyOf(script, "'unsafe-inline'");
  const html = report
    .replace(
      /(<meta http-equiv="Content-Security-Policy" content=")[^"]*/,
      (_, start) => start + policy,
    )
    .replace('<style>', '<style data-for="report">')
    .replace('</head>', () => `<style data-for="page" media="not all">${style}</style>\n</head>`)
    .replace('<body>', '<body>\n<div id="page"></div>')
    .replace(
      '</body>',
      () =>
        `<script type="text/plain" id="recording">${packed}</script>\n<script type="module">${script}</script>\n</body>`,
    );
  return { html, policy };
}
