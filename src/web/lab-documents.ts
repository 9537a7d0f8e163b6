/** The documents of the lab: the challenges, and the file that plays a failure and holds its trace. */

import { gzipSync } from 'node:zlib';
import * as v from 'valibot';
import { checkFormatVersion, withVisibleControls } from '../base/index.js';
import { type LabFailure, type LabTrace, stderrOfStep } from '../lab/index.js';
import { playbackId, valueTableOf } from './lab-playback.js';
import { dataTagOf, documentOf, pageParts } from './page-html.js';

const traceId = 'trace';
const traceVersion = 1;
const traceLimits = { nodesMax: 9, stepsMax: 10_000 } as const;

const integer = v.pipe(v.number(), v.integer());
const messageName = {
  from: v.string(),
  to: v.string(),
  message: v.picklist(['RequestVote', 'RequestVoteReply', 'AppendEntries', 'AppendEntriesReply']),
  position: integer,
};
const savedStep = v.variant('type', [
  v.object({
    type: v.literal('deliver'),
    ...messageName,
    withReply: v.exactOptional(v.boolean()),
    entriesMax: v.exactOptional(v.pipe(integer, v.minValue(0))),
    keepsCopy: v.exactOptional(v.boolean()),
  }),
  v.object({ type: v.literal('drop'), ...messageName }),
  v.object({ type: v.picklist(['timeout', 'heartbeat', 'kill', 'restart']), node: v.string() }),
  v.object({ type: v.literal('set'), node: v.string(), key: v.string(), value: v.string() }),
  v.object({ type: v.literal('get'), node: v.string(), key: v.string() }),
  v.object({ type: v.literal('calm'), goal: v.picklist(['leader', 'write', 'read']) }),
]);
const savedTrace = v.object({
  version: v.literal(traceVersion),
  trace: v.object({
    nodes: v.pipe(integer, v.minValue(1), v.maxValue(traceLimits.nodesMax)),
    seed: v.pipe(integer, v.minValue(0)),
    steps: v.pipe(v.array(savedStep), v.maxLength(traceLimits.stepsMax)),
  }),
});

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
