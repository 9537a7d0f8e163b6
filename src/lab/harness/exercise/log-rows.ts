/**
 * Tells the logs in a pasted table from its title, its header and its caption. Taking one for the other would change
 * the majority, so a row that could be either is refused.
 */

import { badOption } from '../../../core/base/index.ts';
import { type PastedRow, quoted } from './pasted-rows.ts';

type Rows = readonly PastedRow[];

const titleStart =
  /^(?:#+ *\p{L}|\/\/|q\d+\W*$|(?:fig(?:ure)?|table|exercise|question|problem|task|example|homework|quiz|exam|week|lab|scenario|case|part|logs|page|slide)\b)|\?$|\d (?:points?|marks?|pts)\b/iu;
const headerName =
  /^(?:#|i|(?:log ?)?(?:index|indexes|indices|idx|entry|entries)|(?:position|slot|log)s?|.*[/\\] ?index|(?:node|server|replica|peer|name)s?(?: id)?)$/i;
/** Below its header, every row of a Markdown table is a node, unless it begins like this. */
const summaryName =
  /^(?:total|sum|count|copies|majority|points?|notes?|(?:fig(?:ure)?|table|page) \d+$)\b/i;
const indexCell = /^(?:index|idx|entry|slot|i|#)? ?(\d+)$/i;
/** Rows that look like the log of one running node, but are not, each with what to do about it. */
const misleading = [
  [
    /^(?:(?:current ?)?term|(?:commit|next|match|log) ?index|index(?!: \[)|committed|last ?applied|voted ?for)(?: *[:=]| +[[\d])/i,
    'is not a log, and the answers depend only on the logs; delete it',
  ],
  [
    /^(?:(\p{L}+) ?\d+(?: ?[,&/–-] ?| and )\1 ?\d|\p{L}, ?\p{L}\b[^;]*:)/u,
    'names several nodes; give each its own row',
  ],
  [/\d+, ?\d+\] *\[/, 'has several lists; write only the term of each entry'],
  [
    /(?:, |<- ?|← ?|\()(?:failed|offline)\b|(?:, |<- ?|← ?)(?:crashed|dead|down)\b/i,
    'may mark a crash; write (crashed) after the log',
  ],
] as const;
/** The heading of a table that has a column for each node, or one for the current term. */
const otherColumns =
  /^(?:\S+[\s,]+)?(?:(?:\p{L}+\d|[A-Za-z])(?:[\s,]+|$)){3,}$|^(?:node|server)[\s,]+(?:current ?)?term\b|^index(?:[\s,]+\p{L}\S*){3}/iu;
const roleName = /(?:leader|follower|candidate|\bterm \d+)\)?$/i;
/** A line with this many words and no log is text. */
const sentenceWordsMin = 4;

export function isNumber(cell: string): boolean {
  return /^\d+$/.test(cell);
}

/**
 * Returns the rows that are logs. With `isUnderlined`, the first row with cells is the header of a Markdown table.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function logRows(pasted: Rows, isUnderlined: boolean): Rows {
  const heading = pasted.find(
    ({ text, cells }) => !cells.some(isNumber) && otherColumns.test(text),
  );
  if (heading) throw otherColumnsError(heading);
  // In a grid without names, a blank row is an empty log.
  const isNode = (row: PastedRow) =>
    isUnderlined && row.style === 'columns' && !summaryName.test(row.name ?? '');
  const isKept = (row: PastedRow) => isNode(row) || !isText(row, pasted);
  const last = pasted.findLast((row) => row.text !== '' && isKept(row));
  const hasBlankLogs = last?.style === 'columns' && !last.name;
  const others = pasted.filter((row) =>
    row.text || !row.isWholeLine ? isKept(row) : hasBlankLogs,
  );
  const header = headerOf(others, isUnderlined);
  const rows = others.slice(header ? others.indexOf(header) + 1 : 0);
  for (const row of rows) {
    const beside = [-1, 1].flatMap((step) => pasted[pasted.indexOf(row) + step] ?? []);
    if (!row.text && row.isWholeLine && beside.some((line) => !others.includes(line)))
      throw badOption('an empty row may be an empty log or not; delete it, or write - in it');
    const [, advice] = misleading.find(([form]) => form.test(row.text)) ?? [];
    if (advice) throw badOption(`${quoted(row)} ${advice}`);
    const isHeaderAgain =
      row.name === header?.name && row.text === header.text && row.name !== null;
    if (isHeaderAgain || (!isNode(row) && mayBeText(row, rows, row === others[0])))
      throw badOption(
        `${quoted(row)} may be a title or a node; delete it, or write its log in brackets, as in "${row.name}: [${row.cells.join(' ')}]"`,
      );
  }
  return rows;
}

/** Whether the row ends with a list in brackets or the mark of an empty log, or is marked as crashed. */
function isMarkedAsLog({ text, isCrashed }: PastedRow): boolean {
  return isCrashed || /(?:\]|[\s:,][-–—∅]|\bempty\)?)$/i.test(text);
}

/** Whether two rows have different names of one pattern, as n1 and n2 have, or a and b. */
function areAlike(a: PastedRow, b: PastedRow): boolean {
  const patternOf = ({ name }: PastedRow) =>
    name?.replace(/\d+|(?<!\S)\p{L}$/gu, (end) => (isNumber(end) ? '#' : '@'));
  return a.name !== b.name && patternOf(a) === patternOf(b);
}

function hasNodeName(row: PastedRow, rows: Rows): boolean {
  const mayBeRole =
    isNumber(row.cells[0] ?? '') || (row.style === 'columns' && wordCount(row.text) < 3);
  return rows.some((other) => areAlike(row, other)) || (mayBeRole && roleName.test(row.name ?? ''));
}

function hasSeveralTerms({ cells }: PastedRow): boolean {
  return cells.length > 1 && cells.slice(0, 2).every(isNumber);
}

function wordCount(text: string | null): number {
  return text?.match(/\p{L}{2,}/gu)?.length ?? 0;
}

/** Text begins with a word such as "Figure", is a sentence, or has no terms and more words than the names have. */
function isText(row: PastedRow, rows: Rows): boolean {
  const { text, cells, style, isWholeLine } = row;
  const logs = rows.filter(hasSeveralTerms);
  if (isMarkedAsLog(row) || (logs.includes(row) && !/\p{L}[.?]$/u.test(text))) return false;
  // Among `Ann: 1` and `Bo: 1`, `Page: 1` is one more node.
  const hasFreeNames = rows.every((other) => other.style === 'colon' && !hasNodeName(other, rows));
  if (titleStart.test(text) && !(hasFreeNames && isNumber(cells[0] ?? '')))
    return !logs.some((log) => areAlike(row, log));
  const isRow =
    style === 'columns' ? cells.length > 0 : style === 'colon' && isNumber(cells.join(' '));
  if (isRow || hasNodeName(row, rows) || !isWholeLine) return false;
  const hasShortNames = logs.every((log) => wordCount(log.name) < 2 || hasNodeName(log, rows));
  return wordCount(text) >= (cells.length === 0 && hasShortNames ? 2 : sentenceWordsMin);
}

/** Whether a row is written unlike most others, or has an odd name and too few terms to be surely a log. */
function mayBeText(row: PastedRow, rows: Rows, isFirst: boolean): boolean {
  const { name, cells, style, isWholeLine } = row;
  if (!name || !isWholeLine || isMarkedAsLog(row) || hasNodeName(row, rows)) return false;
  const others = rows.filter((other) => other !== row);
  const most = (test: (other: PastedRow) => boolean) =>
    2 * others.filter(test).length > others.length;
  if (most((other) => other.style !== style || !other.name))
    return style !== 'colon' || cells.length < 2;
  const mayBeTotal = style === 'columns' && (row === rows.at(-1) || cells.length === 1);
  if (cells.length > (style === 'spaces' ? 1 : 0) && !mayBeTotal) return false;
  const isAtEdge = isFirst || (row === rows.at(-1) && style !== 'columns');
  const isOdd = most(
    (other) => hasNodeName(other, others) || (name.includes(' ') && !other.name?.includes(' ')),
  );
  return isOdd || (cells.length === 0 && isAtEdge);
}

/** The header can only be the first row with cells. Whatever stands above it is a title. */
function headerOf(rows: Rows, isUnderlined: boolean): PastedRow | undefined {
  const isLog = (row: PastedRow) => isMarkedAsLog(row) || hasNodeName(row, rows);
  const [first, ...below] = rows.slice(rows.findIndex((row) => row.cells[0] || isLog(row)));
  if (!first?.cells[0] || isLog(first)) return undefined;
  const isGrid = first.style === 'columns';
  if (!isGrid || /\d/.test(first.cells.join('')))
    return isHeaderOfIndexes(first, below, isUnderlined && isGrid) ? first : undefined;
  // The logs may share one column with a heading such as "Log", or have that heading above their indexes.
  if (first.cells.length > 1) throw otherColumnsError(first);
  return (!below[0]?.name && headerOf(below, false)) || first;
}

function isHeaderOfIndexes(row: PastedRow, below: Rows, isUnderlined: boolean): boolean {
  const { name, cells, isWholeLine } = row;
  const indexes = cells.map((cell) => Number(indexCell.exec(cell)?.[1]));
  const [start = 1] = indexes;
  if (indexes.some((index, at) => index !== start + at)) return false;
  const spansAll = isWholeLine && below.every((other) => other.cells.length <= cells.length);
  const isAboveNames = !name && spansAll && below.length > 0 && below.every((other) => other.name);
  if (isUnderlined || isAboveNames || (isWholeLine ? headerName : /index/i).test(name ?? '')) {
    if (start === 1) return true;
    const advice = start === 0 ? 'count from 1' : 'add the earlier entries, or delete the header';
    throw badOption(`the header begins at index ${start}, but a log begins at index 1; ${advice}`);
  }
  // With fewer than three other rows, this one is needed for a cluster.
  const isOdd =
    row.style === 'columns' || below.every((one) => !one.name || hasNodeName(one, below));
  if (start !== 1 || cells.length < 2 || !spansAll || !isOdd || below.length < 3) return false;
  throw badOption(
    `${quoted(row)} may be a header of indexes or a log; begin a header with "index:", or write a log in brackets`,
  );
}

function otherColumnsError(header: PastedRow): Error {
  return badOption(
    `${quoted(header)} is not a header of indexes; give each node a row and each index a column, and leave out all other columns`,
  );
}
