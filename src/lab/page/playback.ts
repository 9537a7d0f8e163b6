/**
 * The replay data embedded in a saved failure's HTML file. Only the script in the same file reads it, so it needs no
 * version. A run's records repeat whole logs for every input, so each distinct value is stored only once.
 */

import type { LabFailure, ReportContext } from '../harness/index.ts';

/** The id of the HTML element that embeds a failure's replay data, as deduplicated JSON, gzipped and in base64. */
export const playbackId = 'playback';

export interface FailurePlayback {
  readonly title: string;
  /** The failed lab run. Its stderr fields are emptied to save space. */
  readonly failure: LabFailure;
  readonly context: ReportContext;
  /** The stderr lines to show for each step. */
  readonly stderr: readonly (readonly string[])[];
}

/** A JSON value as a list of its distinct subvalues, root last. Arrays and objects refer to their members by index. */
type ValueTable = readonly unknown[];

function withMembers(value: unknown, change: (member: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map(change);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).filter(([, member]) => member !== undefined);
  return Object.fromEntries(fields.map(([name, member]) => [name, change(member)]));
}

/** Serializes a failure's replay data as JSON in which each distinct value is stored only once. */
export function valueTableOf(whole: FailurePlayback): string {
  const rows = new Map<string, number>();
  const visited = new Map<unknown, number>();
  const positionOf = (value: unknown): number => {
    const known = visited.get(value);
    if (known !== undefined) return known;
    const row = JSON.stringify(withMembers(value, positionOf));
    const position = rows.get(row) ?? rows.size;
    rows.set(row, position);
    visited.set(value, position);
    return position;
  };
  positionOf(whole);
  return `[${[...rows.keys()].join()}]`;
}

export function playbackOfTable(table: ValueTable): FailurePlayback {
  const values: unknown[] = [];
  for (const row of table) values.push(withMembers(row, (position) => values[position as number]));
  return values.at(-1) as FailurePlayback;
}
