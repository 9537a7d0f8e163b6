/** Splits pasted lines into rows, and each row into a name and cells. It does not decide which rows are logs. */

import { shortened } from '../../../core/base/index.ts';
import type { PastedLine } from './pasted-lines.ts';

export interface PastedRow {
  readonly text: string;
  readonly name: string | null;
  /** A blank cell, or a mark such as `-`, is the empty string. There are none at the end. */
  readonly cells: readonly string[];
  /** What separates the name from the cells. */
  readonly style: 'colon' | 'columns' | 'spaces';
  /** False if semicolons separate the row from others on its line. */
  readonly isWholeLine: boolean;
  readonly isCrashed: boolean;
  /** Text after the log, as in `1 1 2 <- the leader`, `1 1 2 (old)` or `1 1 2  leader`. */
  readonly remark: string | undefined;
}

const crashMark = /\((?:crashed|dead|down)\)/i;
const remarkAtEnd =
  /(?<=[\d\]])\s+(?:(?:<-|←|\/\/|#).*|\((?!empty|none)\p{L}[^():]*\)\s*)$|(?<=\d +\d+) {2,}\p{L}{3}.*/u;
const blankMark = /^(?:[-–—_∅]*|\.|\(?(?:empty|none)\)?)$/i;
/** A semicolon, a comma between two lists, or a comma before the next name. */
const rowSeparator =
  /;|(?<=\]|\w\w\))\s*,\s*(?=[^,;[\]]*\[)|(?<=[:=](?:[^:=]*[\d\])-])?\s*),(?=\s*\p{L}[^,;:=]*[:=])/u;
/** Where the cells begin if only spaces follow the name: at a number, a list, or a blank cell. */
const firstCell = /(?<![^\s,])(?:\d|[-–—_∅]+(?![^\s,])|\(?(?:empty|none)\b)|(?<=\S[\s,]+)t\d|\[|$/i;
/** In `leader for term 7 1 1` and `Server 1  1 1`, the first number belongs to the name. */
const nameWithNumber = /^(?:(?:(?! \d).)*\bterm \d+\)?|[^\d]*\p{L} \d+(?= {2,}\S+(?: \S+)*\s*$))/iu;

export function quoted({ text }: Pick<PastedRow, 'text'>): string {
  return `"${shortened(text.replace(/\s+/g, ' '), 50)}"`;
}

export function pastedRows(lines: readonly PastedLine[]): PastedRow[] {
  const rows = lines.flatMap(({ text, columns }): PastedRow[] => {
    if (columns) return [{ ...rowOf(columns.join('\t'), 'columns'), text, isWholeLine: true }];
    const isSentence =
      /\p{L}{2} \p{L}{2}/u.test(text) && !/[:=] *[[\d-]|\d[ ,]+\d|\];|\d;.*\d;|\d;$/.test(text);
    const parts = isSentence
      ? [text]
      : text.replace(/(?:;|(?<=[\d\])])\.)$/, '').split(rowSeparator);
    return parts.map((part) => ({ ...rowOf(part), isWholeLine: parts.length === 1 }));
  });
  return rows.map((row) => withNumberInName(row, rows));
}

/** The terms may have a column each, or share a single one. They may be written as T1, T2 and so on. */
function rowOf(text: string, given?: 'columns'): Omit<PastedRow, 'isWholeLine'> {
  const unmarked = text.replace(crashMark, '');
  const log = unmarked.replace(remarkAtEnd, '');
  const style = given ?? (/[:=]/.test(log) ? 'colon' : 'spaces');
  const end =
    style === 'spaces'
      ? (nameWithNumber.exec(log)?.[0].length ?? log.search(firstCell))
      : log.search(given ? /\t|$/ : /[:=]/);
  const rest = log.slice(style === 'spaces' ? end : end + 1).trimEnd();
  const hasColumns = given && /\t|\p{L}{3}/u.test(rest);
  const fields = hasColumns
    ? rest.split('\t')
    : rest
        .replace(/[[\]]/g, ' ')
        .trim()
        .split(/\s*,\s*|\s+/);
  const cells = fields.map((cell) =>
    cell
      .trim()
      .replace(blankMark, '')
      .replace(/^t(?=\d+$)/i, ''),
  );
  // Remove the punctuation of `(a)`, `a)` or `a.`, and the "and" before the last row of a sentence.
  const label = log
    .slice(0, end)
    .replace(/\s+/g, ' ')
    .replace(/^ (?:and )?|[ ,:.]+$/g, '');
  return {
    text: text.trim(),
    name: label.replace(/^\(?([^()]*)\)$/, '$1') || null,
    cells: cells.slice(0, cells.findLastIndex(Boolean) + 1),
    style,
    isCrashed: unmarked !== text,
    remark: remarkAtEnd.exec(unmarked)?.[0],
  };
}

/** In `Server 1 1 1 2`, the first number is a part of the name. That shows only in the other rows. */
function withNumberInName(row: PastedRow, rows: readonly PastedRow[]): PastedRow {
  const { name, style, cells } = row;
  const numbers = rows.filter((other) => other.name === name).map(({ cells }) => Number(cells[0]));
  const [first = 0, second] = numbers;
  const counts = first <= 1 && second && numbers.every((number, at) => number === first + at);
  const isLikeOthers = rows.some((other) => other.name?.match(/^(.*) \d+$/)?.[1] === name);
  if (name === null || style !== 'spaces' || !cells[0] || !(counts || isLikeOthers)) return row;
  return { ...row, name: `${name} ${cells[0]}`, cells: cells.slice(1) };
}
