/**
 * Tells the logs in a pasted table from the text around them. Taking one for the other would change the majority. So a
 * line is text only if it cannot be a row, and a row is a node only if something shows it. Any other line is refused.
 */

import { clusterNodesMin } from './logs.ts';
import { isTerm, type PastedRow, refusal } from './pasted-rows.ts';
import { isName, isRemark, roleName, rowAdvice } from './remarks.ts';

type Rows = readonly PastedRow[];

interface Layout {
  readonly header: PastedRow | undefined;
  /** The rows below the header that are not text. */
  readonly rows: Rows;
  /** Those with names such as S1 and S2, or a and b. */
  readonly series: Rows;
}

const titleWord =
  /^(?:q\d+|fig(?:ure)?|table|exercise|question|problem|task|example|homework|quiz|exam|week|lab|scenario|case|part|page|slide|notes?|hint|raft|logs)(?![\w-])|\d (?:points?|marks?|pts)\b/i;
export const headerName =
  /^(?:i|(?:log ?)?(?:index|indexes|indices|idx|entry|entries)|(?:position|slot|log)s?|.*[/\\] ?index|(?:node|server|replica|peer|name)s?(?: id)?)$/i;
/** The heading of a column that holds whole logs. */
const logHeading = /^(?:log|entries|log entries|terms)(?: \(.*\))?$/i;

export function layoutOf(pasted: Rows): Layout {
  const series = seriesOf(pasted);
  const kept = pasted.filter((row) => isSurelyNode(row, series) || !isText(row, pasted, series));
  const header = headerOf(kept, series);
  const below = kept.slice(header ? kept.indexOf(header) + 1 : 0);
  // Without names, a blank row may be an empty log.
  const hasNames = below.some(({ name }) => name);
  return { header, series, rows: below.filter(({ text }) => text || !hasNames) };
}

/** Says why the row may be something other than the log of one node, and how to write it. */
export function doubtAbout(row: PastedRow, layout: Layout): string | null {
  const [{ name, cells }, { rows, header, series }] = [row, layout];
  if (name && isRemark(name)) return `is not just a node's name and log; ${rowAdvice}`;
  if (row.prefix !== rows[0]?.prefix)
    return 'does not begin like the first row; begin all rows with the same mark, or with none';
  if (header && cells.length > header.cells.length)
    return 'is longer than the header; give each column an index, or delete the header';
  if (!name && !isInPlace(row, rows))
    return 'has no name, and may not be a whole log; name each row, as in "S1: 1 1 2" or "S2: -"';
  if (!series.includes(row) && isTotal(row, rows))
    return 'may be a total; delete it, or move it up';
  if (isSurelyNode(row, series) || !(mayBeText(row, layout) || isDoubtfulEnd(row, layout)))
    return null;
  const inBrackets = `${name && `${name}: `}[${cells.join(' ')}]`;
  return `may be a title, a header, a total or a log; delete it, or write it as "${inBrackets}"`;
}

/** Most of the names must differ only in a number, or in letters that follow each other. */
function seriesOf(pasted: Rows): Rows {
  const named = pasted.filter(({ name }) => isName(name) && !titleWord.test(name));
  const stemOf = ({ label }: PastedRow) => label.replace(/\d+|(?<!\p{L})\p{L}(?=\W*$)/gu, '#');
  const groups = named.map((row) => named.filter((other) => stemOf(other) === stemOf(row)));
  const others = named.filter(({ name }) => !headerName.test(name));
  const series = groups.find(({ length }) => length > 1 && 2 * length > others.length) ?? [];
  const letters = series.map(({ name }) => name.match(/\D?$/)).join('');
  return 'abcdefghijklmnopqrstuvwxyz'.includes(letters.toLowerCase()) ? series : [];
}

/** A role such as "leader" needs several terms, because `Leader: 2` may name a node. */
function isSurelyNode(row: PastedRow, series: Rows): boolean {
  const isRole = roleName.test(row.name) && (hasSeveralTerms(row) || /follower/i.test(row.name));
  return row.isMarked || isRole || series.includes(row);
}

function hasSeveralTerms({ cells }: PastedRow): boolean {
  return cells.some((cell, at) => isTerm(cell) && isTerm(cells[at + 1]));
}

function isText(row: PastedRow, pasted: Rows, series: Rows): boolean {
  const { text, name, cells, style } = row;
  if (hasSeveralTerms(row)) return false;
  if (row.isInMarkdown || style === 'columns') return logHeading.test(cells.join(' '));
  if (titleWord.test(text) || headerName.test(text)) return true;
  if (!/\p{L}/u.test(name) || mayBeInTable(row, pasted, series)) return false;
  if (isName(name.replace(/ ?[(*<].*/, ''))) return /^[\p{L} ]+ \p{L}+$/u.test(text);
  const endsLikeRow = cells.every(isTerm) && (cells.length > 0 || style === 'colon');
  return !endsLikeRow || name.split(' ').length > 3;
}

/** Words without a full stop may be an empty log with a remark, as in `Ann away` or `- away`, or head the columns. */
function mayBeInTable({ text, prefix }: PastedRow, pasted: Rows, series: Rows): boolean {
  if (/[.?!:]$/.test(text)) return false;
  const words = text.split(/,? +/);
  if (text.startsWith('(') || (words.length > 2 && headerName.test(words[0] ?? ''))) return true;
  const free = pasted.filter((row) => !series.includes(row) && isTerm(row.cells[0]));
  return free.some(({ name, style, cells, prefix: start }) => {
    if (name) return style !== 'colon' && !headerName.test(name) && !titleWord.test(name);
    return prefix.startsWith(`${start}-`) || (cells.length > 2 && cells.length === words.length);
  });
}

function isCounting({ cells }: PastedRow): boolean {
  const indexes = cells.map((cell) => Number(/^(?:index|entry|#)? ?(\d+)$/i.exec(cell)?.[1]));
  return indexes.length > 0 && indexes.every((index, at) => index - at === indexes[0]);
}

/** The header can only be the first row with several cells. Whatever stands above it is a title. */
function headerOf(rows: Rows, series: Rows): PastedRow | undefined {
  const row = rows.find((one) => one.cells[1] || one.isInMarkdown || isSurelyNode(one, series));
  if (!row || !isCounting(row) || isSurelyNode(row, series) || /\bterm/i.test(row.label))
    return undefined;
  const next = rows.find(({ line, text }) => text && line > row.line);
  if (!row.isInMarkdown && !(row.name ? headerName.test(row.name) : next?.name)) return undefined;
  if (/(?<!\d)1$/.test(row.cells[0] ?? '')) return row;
  throw refusal(row.text, 'does not begin at index 1; count from 1, and give the whole logs');
}

/** Rows without names must be all on one line, or on adjacent lines that begin in one column and are not numbered. */
function isInPlace(row: PastedRow, rows: Rows): boolean {
  const [first = row] = rows;
  if (row.text === '' || rows.some(({ name }) => name)) return false;
  if (rows.every(({ line }) => line === row.line)) return true;
  const isNumbered = rows.every(({ cells }, at) => cells[0] === `${at + 1}`) && !row.isMarked;
  return row.line === first.line + rows.indexOf(row) && row.column === first.column && !isNumbered;
}

/** Whether the last row, below at least `aboveMin` others, counts or adds up the columns. */
function isTotal(row: PastedRow, rows: Rows, aboveMin = clusterNodesMin): boolean {
  const isTotalOf = (cell: string, at: number) => {
    const terms = rows.slice(0, -1).flatMap(({ cells }) => Number(cells[at]) || []);
    return [terms.length, terms.reduce((sum, term) => sum + term, 0)].includes(Number(cell));
  };
  const isBelow = row === rows.at(-1) && rows.length > aboveMin;
  return isBelow && row.cells.length > 0 && row.cells.every(isTotalOf);
}

/** Rows that are typed on one line are all nodes. So are three that are typed alike, because a cluster needs three. */
function isTypedCluster({ header, rows, series }: Layout): boolean {
  const isTyped = rows.every(({ name, style }) => style === (name ? 'colon' : 'spaces'));
  const isSmallest = rows.length === clusterNodesMin && series.length === 0;
  return rows.every(({ line }) => line === (header ?? rows[0])?.line) || (isTyped && isSmallest);
}

/** A title or a footer has at most one number, and may stand between two rows at the end of a page. */
function mayBeText(row: PastedRow, { rows, header }: Layout): boolean {
  const { text, name, cells, style } = row;
  if (!name) return false;
  if (name === header?.name || headerName.test(name)) return true;
  if (cells.length < 2 && titleWord.test(text)) return true;
  if (cells.length === 0) return !row.isInMarkdown;
  const isOdd = rows.some((one) => one.style !== style && one.cells[0] && !one.isMarked);
  const isMiddleOfThree = rows.length === clusterNodesMin && row === rows[1];
  return isOdd || (cells.length === 1 && style === 'spaces' && !isMiddleOfThree);
}

/** A header stands first, and counts all columns. Titles and summaries stand first or last, and few begin with 1 and go on. */
function isDoubtfulEnd(row: PastedRow, layout: Layout): boolean {
  const [{ name, cells }, { rows, header, series }] = [row, layout];
  if (cells.length === 0 || isTypedCluster(layout)) return false;
  const isLikeLog = !name || (cells[0] === '1' && (cells.length > 1 || row.isInMarkdown));
  const mayBeSpare = rows.length !== clusterNodesMin || isTotal(row, rows, 2);
  if (row === rows.at(-1)) return (!isLikeLog && mayBeSpare) || series.length > 0;
  const spansAll = cells.length > 1 && rows.every((one) => one.cells.length <= cells.length);
  return row === rows[0] && !header && (!isLikeLog || (spansAll && isCounting(row)));
}
