/** The documents of the lab: the challenges, and the file that plays a failure and holds its trace. */

import { gzipSync } from 'node:zlib';
import * as v from 'valibot';
import { checkFormatVersion, withVisibleControls } from '../../core/base/index.js';
import {
  baseUrlName,
  dataTagOf,
  documentOf,
  type PageDocument,
  pageParts,
} from '../../screens/web/index.js';
import { type LabFailure, type LabTrace, stderrOfStep } from '../harness/index.js';
import { playbackId, valueTableOf } from './playback.js';
import { labTraceSchema } from './trace-schema.js';

/** The file of the challenges in a site, beside the main page. */
export const challengesFile = 'break-a-rule.html';

const challengesTitle = 'Break a rule';

const traceId = 'trace';
const traceVersion = 1;
const savedTrace = v.object({ version: v.literal(traceVersion), trace: labTraceSchema });

/** Returns the page with the challenges. Links point to `baseUrl` while it has only a local address. */
export function challengesDocument(baseUrl: string | null = null): PageDocument {
  const meta = { [baseUrlName]: baseUrl };
  return documentOf(pageParts('lab'), { title: challengesTitle, meta, data: {} });
}

/** True for that page as any release wrote it. */
export function isChallengesDocument(html: string): boolean {
  return html.includes(`<title>${challengesTitle}</title>`) && html.includes('\nleto-cluster ');
}

/** Returns one HTML file that plays a failure. It needs neither a network nor the program that failed. */
export function failureDocument(failure: LabFailure, title: string): string {
  // The player shows neither, and random numbers do not compress.
  const records = failure.records.map((record) => ({
    ...record,
    turns: record.turns.map((turn) => ({
      ...turn,
      input: { ...turn.input, random: 0 },
      stderr: '',
      fault: turn.fault && { ...turn.fault, stderr: '' },
    })),
  }));
  const stderr = failure.records.map(stderrOfStep);
  const table = valueTableOf({ title, failure: { ...failure, records }, stderr });
  const data = {
    [traceId]: { version: traceVersion, trace: failure.trace },
    [playbackId]: gzipSync(table).toString('base64'),
  };
  return documentOf(pageParts('lab'), { title: withVisibleControls(title), meta: {}, data }).html;
}

/**
 * Returns the trace in a file that `failureDocument` made. Null for any other text, and for a damaged file.
 * `what` names the file.
 * @throws {LetoError} LETO_DATA_FOREIGN when a newer release made it
 */
export function traceOfFailureDocument(html: string, what = 'this failure'): LabTrace | null {
  const json = html.split(dataTagOf(traceId), 2)[1]?.split('<', 1)[0];
  const saved = parsedOrNull(json ?? '');
  checkFormatVersion(what, saved?.version, traceVersion);
  const result = v.safeParse(savedTrace, saved);
  return result.success ? result.output.trace : null;
}

function parsedOrNull(json: string): { readonly version?: unknown } | null {
  try {
    return JSON.parse(json);
  } catch {
    return null;
  }
}
