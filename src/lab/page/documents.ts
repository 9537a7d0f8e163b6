/** Builds the lab's HTML documents: the challenges, the exercise, and a self-contained replay of a failed test. */

import { gzipSync } from 'node:zlib';
import * as v from 'valibot';
import { checkFormatVersion, jsonFields, withVisibleControls } from '../../core/base/index.ts';
import {
  baseUrlName,
  dataTagOf,
  documentOf,
  type PageDocument,
  pageParts,
} from '../../screens/web/index.ts';
import type { ReadTable } from '../harness/exercise/index.ts';
import {
  type LabFailure,
  type LabTrace,
  type ReportContext,
  stderrOfStep,
} from '../harness/index.ts';
import { playbackId, valueTableOf } from './playback.ts';
import { firstTableId, ignoredId, toTableLink } from './table-link.ts';
import { labTraceSchema } from './trace-schema.ts';

/** The file name of the challenges page when it is published next to the main page. */
export const challengesFile = 'break-a-rule.html';

/** The file name of the page for a table of logs, when it is published. */
export const exerciseFile = 'exercise.html';

const challengesTitle = 'Break a rule';

const traceId = 'trace';
const traceVersion = 4;
const savedTrace = v.object({
  version: v.picklist([1, 2, 3, traceVersion]),
  trace: labTraceSchema,
});

/** Returns the lab's "Break a rule" page. If it is opened locally, the links that it shares point to `baseUrl`. */
export function challengesDocument(baseUrl: string | null = null): PageDocument {
  const meta = { [baseUrlName]: baseUrl };
  return documentOf(pageParts('lab'), { title: challengesTitle, meta, data: {} });
}

/** Whether `html` is a challenges page written by any release of leto-cluster. */
export function isChallengesDocument(html: string): boolean {
  return html.includes(`<title>${challengesTitle}</title>`) && html.includes('\nleto-cluster ');
}

/** Returns the page for a table of logs. It begins with `table`, unless its link holds another. */
export function exerciseDocument(
  table: ReadTable | null = null,
  baseUrl: string | null = null,
): PageDocument {
  const data = {
    [firstTableId]: table ? toTableLink(table) : '',
    [ignoredId]: table?.ignored ?? [],
  };
  return documentOf(pageParts('exercise'), {
    title: 'Raft logs',
    meta: { [baseUrlName]: baseUrl },
    data,
  });
}

/** Returns one HTML file that plays a failure. It needs neither a network nor the program that failed. */
export function failureDocument(
  failure: LabFailure,
  title: string,
  context: ReportContext = {},
): string {
  // Keep the file small. Zero the random numbers given to the nodes, which are never shown and do not compress, and
  // clear their stderr, because the lines to show are stored separately below.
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
  const table = valueTableOf({ title, failure: { ...failure, records }, context, stderr });
  const data = {
    [traceId]: { version: traceVersion, trace: failure.trace },
    [playbackId]: gzipSync(table).toString('base64'),
  };
  return documentOf(pageParts('lab'), { title: withVisibleControls(title), meta: {}, data }).html;
}

/**
 * Extracts the trace from the output of `failureDocument`. Returns null for other or damaged content. `what` names the
 * file in errors.
 * @throws {LetoError} LETO_DATA_FOREIGN if a newer release wrote the file
 */
export function traceOfFailureDocument(html: string, what = 'this failure'): LabTrace | null {
  const json = html.split(dataTagOf(traceId), 2)[1]?.split('<', 1)[0];
  const saved = jsonFields(json ?? '');
  checkFormatVersion(what, saved.version, traceVersion);
  const result = v.safeParse(savedTrace, saved);
  return result.success ? result.output.trace : null;
}
