/** Reads a table of logs as people paste it. Where the text could mean two tables, it refuses, and says why. */

import { badOption, LetoError, shortened } from '../../../core/base/index.ts';
import { doubtAbout, headerName, layoutOf } from './log-rows.ts';
import { type Log, type LogTable, logOf } from './logs.ts';
import { harmlessRemark, isTerm, type PastedRow, pastedRows, refusal } from './pasted-rows.ts';
import { checkLeader, checkText, rowAdvice } from './remarks.ts';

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

/** Wider than the names that can be typed, because links hold such names. */
const validName = /^[\p{L}\p{N}][\p{L}\p{M}\p{N} _.,'()-]*$/u;

type LogRow = Pick<PastedRow, 'text' | 'name' | 'cells' | 'isCrashed'>;

export interface ReadTable extends LogTable {
  /** The titles, headers, captions and remarks, in their order. */
  readonly ignored: readonly string[];
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function readTable(text: string): ReadTable {
  const { textLengthMax, pastedRowsMax } = tableLimits;
  if (text.length > textLengthMax)
    throw badOption(`the text has more than ${textLengthMax} characters; give only the table`);
  const pasted = pastedRows(text, pastedRowsMax);
  const layout = layoutOf(pasted);
  const { header, rows } = layout;
  // The likeliest cause comes first: a stray line rather than the unnamed rows beside it, and a mistyped term.
  for (const row of rows.toSorted((a, b) => Number(!a.name) - Number(!b.name))) {
    termsOf(row);
    const doubt = doubtAbout(row, layout);
    if (doubt) throw refusal(row.text, doubt);
  }
  const table = tableOf(rows);
  for (const row of pasted) {
    if (rows.includes(row)) checkLeader(row.text, rows.indexOf(row), table);
    else if (row !== header && !headerName.test(row.text)) checkText(row.text, table);
  }
  const unread = (row: PastedRow) =>
    rows.includes(row) ? harmlessRemark.exec(row.text)?.[0] : row.text;
  return { ...table, ignored: pasted.flatMap((row) => unread(row)?.replace(/\s+/g, ' ') || []) };
}

/** @throws {LetoError} LETO_BAD_OPTION */
export function tableOf(rows: readonly LogRow[]): LogTable {
  if (rows.length === 0 || rows.length > tableLimits.nodesMax)
    throw badOption(
      `a table has 1 to ${tableLimits.nodesMax} logs, but this one has ${rows.length}; give each node one row, as in "${exampleTable}"`,
    );
  return {
    names: namesOf(rows),
    logs: rows.map(termsOf),
    crashed: rows.flatMap(({ isCrashed }, node) => (isCrashed ? node : [])),
  };
}

/** Returns the table as it can be typed, with the columns aligned, and with brackets if it would be refused without. */
export function tableText({ names, logs, crashed }: LogTable): string {
  const nameWidth = Math.max(...names.map(({ length }) => length)) + 1;
  const termWidth = Math.max(...logs.flat().map((term) => `${term}`.length));
  const row = (name: string, node: number, hasBrackets: boolean) => {
    const terms = logOf(logs, node).map((term) => `${term}`.padStart(termWidth));
    const log = hasBrackets ? `[${terms.join(' ')}]` : terms.join(' ') || '-';
    return `${`${name}:`.padEnd(nameWidth)} ${log}${crashed.includes(node) ? ' (crashed)' : ''}`;
  };
  const plain = names.map((name, node) => row(name, node, false)).join('\n');
  try {
    if (readTable(plain).ignored.length === 0) return plain;
  } catch (error) {
    if (!(error instanceof LetoError)) throw error;
  }
  return names.map((name, node) => row(name, node, true)).join('\n');
}

function termsOf({ text, cells }: LogRow): Log {
  const { entriesMax, termMax } = tableLimits;
  const terms = cells.map((cell) => (isTerm(cell) ? Number(cell.replace(/^t/i, '')) : 0));
  const wrong = cells.find((cell, at) => cell && !(terms[at] && terms[at] <= termMax));
  if (wrong)
    throw refusal(
      text,
      `has "${shortened(wrong, 20)}", which is not a term from 1 to ${termMax}; ${rowAdvice}`,
    );
  if (cells.includes(''))
    throw refusal(
      text,
      `is blank at index ${cells.indexOf('') + 1}, but a log has no holes; fill it in`,
    );
  if (terms.length <= entriesMax) return terms;
  throw refusal(
    text,
    `has ${terms.length} entries, and the limit is ${entriesMax}; leave some out`,
  );
}

function namesOf(rows: readonly LogRow[]): string[] {
  const { nameLengthMax } = tableLimits;
  const names = rows.map((row, at) => {
    const alike = rows.filter(({ name }) => name === row.name);
    const isRole = alike.length > 1 && /^follower$/i.test(row.name);
    return isRole ? `${row.name} ${alike.indexOf(row) + 1}` : row.name || `n${at + 1}`;
  });
  for (const [at, name] of names.entries()) {
    if (!validName.test(name) || name.length > nameLengthMax)
      throw refusal(name, `cannot be a name; use at most ${nameLengthMax} letters and digits`);
    if (names.indexOf(name) < at)
      throw badOption(
        `two rows are named ${name}; give each node its own name, with a colon after it`,
      );
  }
  return names;
}
