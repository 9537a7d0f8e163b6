/** Reads a table of logs as people paste it. Where the text could mean two tables, it refuses, and says why. */

import { badOption, shortened } from '../../../core/base/index.ts';
import { isNumber, logRows } from './log-rows.ts';
import { clusterNodesMin, type Log, type LogTable, logOf } from './logs.ts';
import { pastedLines, underline } from './pasted-lines.ts';
import { type PastedRow, pastedRows, quoted } from './pasted-rows.ts';

export const tableLimits = {
  nodesMax: 7,
  entriesMax: 20,
  termMax: 99,
  nameLengthMax: 24,
  textLengthMax: 10_000,
  /** Titles, the header and captions count too. */
  pastedRowsMax: 50,
} as const;

export const exampleTable = 'n1: 1 1 2; n2: 1 1; n3: 1 3';

const emptyLogAdvice = 'write - for an empty log';
const validName = /^[\p{L}\p{N}][\p{L}\p{M}\p{N} _.,'()-]*$/u;

type LogRow = Pick<PastedRow, 'text' | 'name' | 'cells' | 'isCrashed'>;

export interface ReadTable extends LogTable {
  /** The titles, headers, captions and remarks, in their order. */
  readonly ignored: readonly string[];
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function readTable(typed: string): ReadTable {
  const { textLengthMax, pastedRowsMax } = tableLimits;
  if (typed.length > textLengthMax)
    throw badOption(`the text has more than ${textLengthMax} characters; give only the table`);
  const text = typed.replace(/\r\n?/g, '\n').replace(/[│┃║]/g, '|');
  const pasted = withLastRow(pastedRows(pastedLines(text)), text);
  if (pasted.length > pastedRowsMax)
    throw badOption(`the text has ${pasted.length} rows; give only the table`);
  const rows = logRows(pasted, underline.test(text));
  checkSeparators(rows);
  const ignored = pasted.flatMap((row) => (rows.includes(row) ? row.remark : row.text) || []);
  return { ...tableOf(rows), ignored: ignored.map((one) => one.trim().replace(/\s+/g, ' ')) };
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function tableOf(rows: readonly LogRow[]): LogTable {
  const logs = rows.map(termsOf);
  if (rows.length === 0 || rows.length > tableLimits.nodesMax)
    throw badOption(
      `a table has 1 to ${tableLimits.nodesMax} logs, but this one has ${rows.length}; give each node one row, as in "${exampleTable}"`,
    );
  return {
    names: namesOf(rows),
    logs,
    crashed: rows.flatMap(({ isCrashed }, node) => (isCrashed ? node : [])),
  };
}

/** Returns the table as it can be typed, with the columns aligned. */
export function tableText({ names, logs, crashed }: LogTable): string {
  const nameWidth = Math.max(...names.map(({ length }) => length)) + 1;
  const termWidth = Math.max(...logs.flat().map((term) => `${term}`.length));
  const row = (name: string, node: number) => {
    const terms = logOf(logs, node).map((term) => `${term}`.padStart(termWidth));
    const mark = crashed.includes(node) ? ' (crashed)' : '';
    return `${`${name}:`.padEnd(nameWidth)} ${terms.join(' ') || '-'}${mark}`;
  };
  return names.map(row).join('\n');
}

/** Without names, a semicolon at the end may either end the table or begin an empty log. */
function withLastRow(rows: readonly PastedRow[], text: string): readonly PastedRow[] {
  const last = rows.at(-1);
  if (!last || last.name !== null || last.isWholeLine || !/;\s*$/.test(text)) return rows;
  if (rows.length < clusterNodesMin) return pastedRows(pastedLines(`${text.trimEnd()} -`));
  throw badOption(`the last semicolon may or may not begin a row; delete it, or ${emptyLogAdvice}`);
}

function checkSeparators(rows: readonly PastedRow[]): void {
  const unnamed = rows.filter(({ name }) => name === null);
  if (unnamed[0] && unnamed.length < rows.length) {
    throw badOption(
      `the row ${quoted(unnamed[0])} has no name, but others have one; name all rows or none, and keep each log on the line of its name`,
    );
  }
  if (new Set(unnamed.map(({ isWholeLine }) => isWholeLine)).size > 1)
    throw badOption(
      'semicolons and lines both separate rows; put spaces between the terms of one log',
    );
}

function termsOf(row: LogRow): Log {
  const { entriesMax, termMax } = tableLimits;
  const refuse = (problem: string) => badOption(`in the row ${quoted(row)}, ${problem}`);
  const text = row.cells.find((cell) => cell !== '' && !isNumber(cell));
  if (text)
    throw refuse(
      `${quoted({ text })} is not a term; give each node a line with only its name and its terms, and delete any other text`,
    );
  const terms = row.cells.map((cell, at) => {
    if (cell === '') throw refuse(`index ${at + 1} is blank, but a log has no holes; fill it in`);
    const term = Number(cell);
    if (term === 0)
      throw refuse('a term is 0, but terms begin at 1; leave out a placeholder, or count from 1');
    if (term > termMax)
      throw refuse(
        `${shortened(cell, 20)} is above the highest term, ${termMax}; put spaces between the terms, or use lower ones`,
      );
    return term;
  });
  if (terms.length <= entriesMax) return terms;
  throw refuse(`there are ${terms.length} entries, and the limit is ${entriesMax}; leave some out`);
}

function namesOf(rows: readonly LogRow[]): string[] {
  const { nameLengthMax } = tableLimits;
  const names = rows.map((row, at) => {
    const alike = rows.filter(({ name }) => name === row.name);
    // Several rows may have a role, such as "follower", in place of a name.
    const isRole = alike.length > 1 && /^\p{L}{3,}$/u.test(row.name ?? '');
    return isRole ? `${row.name} ${alike.indexOf(row) + 1}` : (row.name ?? `n${at + 1}`);
  });
  for (const [at, name] of names.entries()) {
    if (!validName.test(name) || name.length > nameLengthMax) {
      throw badOption(
        `${quoted({ text: name })} cannot be the name of a node; use at most ${nameLengthMax} letters, digits and spaces`,
      );
    }
    if (names.indexOf(name) < at)
      throw badOption(`two rows are named ${name}; give each node its own name`);
  }
  return names;
}
