/**
 * What the file of a failure holds for its own player. Only that player reads it, so it needs no version.
 * The records of a run repeat whole logs at every turn, so each distinct value is stored once.
 */

import type { LabFailure } from '../harness/index.js';

/** The element that holds a `FailurePlayback`: as a `ValueTable`, compressed, and in base64. */
export const playbackId = 'playback';

export interface FailurePlayback {
  readonly title: string;
  /** Without stderr. */
  readonly failure: LabFailure;
  /** The lines that are shown, for each record. */
  readonly stderr: readonly (readonly string[])[];
}

/** The members of an array or object are the positions of earlier rows. The last row is the whole. */
type ValueTable = readonly unknown[];

function withMembers(value: unknown, change: (member: unknown) => unknown): unknown {
  if (Array.isArray(value)) return value.map(change);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).filter(([, member]) => member !== undefined);
  return Object.fromEntries(fields.map(([name, member]) => [name, change(member)]));
}

/** Returns the table as JSON. */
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
