/** Splits pasted text into rows, and each row into a name and cells. It does not decide which rows are logs. */

import Papa from 'papaparse';
import { badOption, shortened } from '../../../core/base/index.ts';

export interface PastedRow {
  readonly text: string;
  /** The number of its line, which rows share if semicolons separate them. */
  readonly line: number;
  /** The marks of a quotation, a comment or a list at the start of the line. */
  readonly prefix: string;
  /** Empty if the row has none. */
  readonly name: string;
  /** The name with its punctuation, as in `(a)` or `S1:`. */
  readonly label: string;
  /** What separates the name from the cells. */
  readonly style: 'colon' | 'columns' | 'spaces';
  /** A blank cell, or a mark such as `-`, is the empty string. There are none at the end. */
  readonly cells: readonly string[];
  /** The column of the first cell. */
  readonly column: number;
  /** Whether brackets, the dash of an empty log or the mark of a crash show that the row is a node. */
  readonly isMarked: boolean;
  readonly isCrashed: boolean;
  readonly isInMarkdown: boolean;
}

/** Any symbols that cannot begin a row. A dash or a semicolon can, so it counts only before other text. */
const prefixMarks =
  /^(?:\s*(?:[^\p{L}\p{N}\s[\]("|,;.…⋮∅_–—*-]|\*+(?![^\s/])|;+(?= [^\d[-])|--(?= \s*\S)|-(?= +[^\s;])))* */u;
/** Is empty, draws a border, or opens or closes a list of lists. */
const border = /^(?:(?=.*(?:---|==|[─━═]))[^\p{L}\p{N}]+|[[\]]? *)$/u;
const markup = /(?:```|~~~).*|(\*\*|`)(.+?)\1/g;
const underline = /^(?=.*-)(?=.*\|)[\s|:-]+$/;
/** A semicolon outside a sentence, a comma between two lists, or a comma before the next name. */
const rowSeparator =
  /;(?! \p{L}+ \p{L}[^:;]*[.?]|\s*$)|(?<=;.*);|(?<=\]),(?=[^,;[\]]*\[)|(?<=[:=][^:=]*[\d\])-]),(?= *\p{L}[^,;:=]*[:=])/u;
const cellSemicolon = /; *["\d;-]|^[^:=]*;\s*$/;
/** In the order of their rank. A semicolon or a comma before a word belongs to a sentence. */
const delimiters = [/\|/, /\t/, /;(?! \p{L}{2})/u, /,(?! \p{L}{2})/u];
/** A name ends at a colon, with its column, or before a term, a list or a blank cell. */
const nameEnd = /[:=\t[]|(?<!\S)(?:\d(?!\d*[.)] )|[-–—_∅]|\(?(?:empty|none)\b)|(?<= )t\d|$/i;
const oneList = /^(?:\[+[^[\]]*\]+|(?:\[\d+\]\s*)+)$/;
const emptyLog = /^(?:[-–—∅]+|\(?empty\)?)$/i;
const blankCell = /^(?:[-–—_∅]*|\.|\(?(?:empty|none)\)?)$/i;
const finalStop = /(?<=[\d\]])[.;]$/;
const crashMark = /\((?:crashed|dead|down)\)/i;
/** Any other remark stays in the name or in the cells, which are then refused. */
export const harmlessRemark = /\((?:follower|up|alive|running|slow)\)/i;

export function isTerm(cell: string | undefined): boolean {
  return /^t?\d+$/i.test(cell ?? '');
}

export function refusal(text: string, problem: string): Error {
  const quoted = `"${shortened(text.replace(/\s+/g, ' '), 50)}"`;
  return badOption(`${text ? quoted : 'a blank row'} ${problem}`);
}

export function pastedRows(pasted: string, rowsMax: number): PastedRow[] {
  const plain = pasted.replace(/[│┃║]/g, '|').replace(/[^\S\t\r\n]/g, ' ');
  const lines = plain.replace(markup, '$2').split(/\r\n?|\n/);
  const texts = lines.map((line) => line.replace(prefixMarks, ''));
  const top = texts.findIndex((text) => text.includes('|'));
  const isMarkdown = top >= 0 && underline.test(texts[top + 1] ?? '');
  const isCsv = texts.filter((text) => cellSemicolon.test(text)).length > 1;
  const rows = texts.flatMap((text, line) => {
    if (border.test(text) || (isMarkdown && line === top + 1)) return [];
    const prefix = lines[line]?.slice(0, -text.length).replace(/\s/g, '') ?? '';
    const isInMarkdown = isMarkdown && text.includes('|');
    const parts = isCsv ? [text] : text.split(rowSeparator);
    return parts.map((part) => ({ ...rowOf(part), line, prefix, isInMarkdown }));
  });
  if (rows.length > rowsMax)
    throw badOption(`the text has ${rows.length} rows; give only the table`);
  return rows.map((row) => withNumberInName(row, rows));
}

function rowOf(part: string): Omit<PastedRow, 'line' | 'prefix' | 'isInMarkdown'> {
  const [delimiter = '\t'] = delimiters.flatMap((form) => form.exec(part.trim()) ?? []);
  const { data, errors } = Papa.parse<string[]>(part.trim(), { delimiter });
  // Quotes that do not enclose a cell are mere text.
  const fields = (errors.length > 0 ? [part] : (data[0] ?? [])).map((field) => field.trim());
  const text = fields.join('\t').trim();
  const bare = text.replace(crashMark, '').replace(harmlessRemark, '').replace(finalStop, '');
  const end = bare.search(/^[^\t]*[:=]/.test(bare) ? /[:=]/ : nameEnd);
  const style = /[:=]/.test(bare.charAt(end)) ? 'colon' : bare[end] === '\t' ? 'columns' : 'spaces';
  const log = bare.slice(end).replace(/^[:=]? *\t? *|\s+$/g, '');
  const terms = oneList.test(log) ? log.replace(/[[\]]/g, ' ').trim() : log;
  // The terms have a column each, or share a single one.
  const split = terms.split(terms.includes('\t') ? '\t' : / *, *| +/);
  const cells = split.map((cell) => cell.trim().replace(blankCell, ''));
  const label = bare.slice(0, end).replace(/^and |[ .]+$| (?= )/g, '');
  return {
    text,
    name: label.replace(/^\(?([^()]*)\)$/, '$1'),
    label: style === 'colon' ? `${label}:` : label,
    style,
    cells: cells.slice(0, cells.findLastIndex(Boolean) + 1),
    column: part.replace(/[^\s"|,;].*|[ "]/g, '').length + (style === 'columns' ? 1 : 0),
    isMarked: crashMark.test(text) || oneList.test(log) || emptyLog.test(log.replace(/\s/g, '')),
    isCrashed: crashMark.test(text),
  };
}

/** The first number belongs to the name in `Server 1 1 1 2`, and left of the header's indexes. Only other rows show that. */
function withNumberInName(row: PastedRow, rows: readonly PastedRow[]): PastedRow {
  const isLeft = ({ column }: PastedRow) => rows.some((one) => one.cells[1] && one.column > column);
  const spaced = rows.filter(({ text, style }) => text && style === 'spaces');
  const alike = spaced.filter((one) => one.name === row.name && (one.name || isLeft(one)));
  const numbers = new Set(alike.map(({ cells }) => cells[0]).filter(isTerm));
  const isNumbered = alike.includes(row) && alike.length > 1 && numbers.size === alike.length;
  // Followers need no number, and `Ann 1,1,2` may be a row of a spreadsheet.
  if ((isNumbered ? /^follower(?: {2}| \d+ \d)/i : /^\p{L}{2,} \d+\t/u).test(row.text))
    throw refusal(row.text, 'may have a number in its name; put a colon after each name');
  if (!isNumbered) return row;
  return { ...row, ...rowOf(row.text.replace(/\b\d+/, '$&:')), text: row.text };
}
