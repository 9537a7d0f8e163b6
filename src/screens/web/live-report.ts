/** Embeds a recorded run and a player in the run's HTML report. The report stays readable without JavaScript. */

import { gzipSync } from 'node:zlib';
import { type PageDocument, pageParts, policyOf } from './page-html.ts';

/** The size limit for embedding a recording. Beyond it, the report would be too large for browsers. */
export const recordingBytesMax = 64 * 1024 ** 2;

const readingPolicy = "default-src 'none'; style-src 'unsafe-inline'";

/**
 * Embeds `recording` and a player in the HTML `report` made from it. With a null recording, the report stays static.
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
