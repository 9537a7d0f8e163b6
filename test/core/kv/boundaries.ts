/** Turns the tables in boundaries/ into the commands that both the state machine and real Redis are sent. */

import { readdirSync } from 'node:fs';
import { findCommand } from '../../../src/core/kv/index.ts';
import { coreFile, type Line, lineOf, readTable } from './call-tables.ts';

interface BoundaryCase {
  readonly call: string;
  /** The commands that prepare the data. There are none if the case before has only read the same data. */
  readonly setup: readonly Line[];
  /** The commands whose replies are compared. */
  readonly compared: readonly Line[];
}

export const boundaryTables = readdirSync(coreFile('kv/boundaries'))
  .filter((file) => file.endsWith('.txt'))
  .map((file) => `kv/boundaries/${file}`);

const reset = ['select 0', 'flushall', 'function flush'].map(lineOf);

export function boundaryCases(table: string): BoundaryCase[] {
  return readTable(table).flatMap(({ given, checks, calls }) => {
    const context = given.map(({ text }) => text).join('; ');
    let isPrepared = false;
    return calls.map((line) => {
      const setup = isPrepared ? [] : [...reset, ...given];
      isPrepared = findCommand(line.words[0] ?? '')?.kind === 'read';
      const compared = isPrepared ? [line] : [line, ...checks];
      return { call: `${line.text} (given ${context})`, setup, compared };
    });
  });
}

/** Joins the replies of a case in both protocols. */
export function inBothProtocols(resp2: string, resp3: string): string {
  return resp2 === resp3 ? resp2 : `${resp2}In RESP3: ${resp3}`;
}
