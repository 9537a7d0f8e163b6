/** Writes random tables of logs as people type them and spreadsheets save them, with text around them. */

import type { Prng } from '../../../src/core/base/index.ts';
import type { LogTable } from '../../../src/lab/harness/exercise/index.ts';

const nameSets = {
  numbered: ['S1', 'S2', 'S3', 'S4', 'S5'],
  lettered: ['a', 'b', 'c', 'd', 'e'],
  spaced: ['Server 1', 'Server 2', 'Server 3', 'Server 4', 'Server 5'],
  roles: ['leader', 'F1', 'F2', 'F3', 'F4'],
  free: ['Ann', 'Bo', 'Cy', 'Dave', 'Eve'],
  none: [],
} as const;

/** Text that the reader must know from a node. */
const plainTexts = [
  'Exercise 3',
  'Table 1',
  'Page 7',
  'Page 5 of 12',
  'Figure 7: logs after a crash',
  'Raft logs',
  'Who can win, and why?',
  'Each box is one entry; its number is the term.',
];
/** Text that could be a node with an odd name. */
const doubtfulTexts = ['Confidential', 'Round 2', 'Cluster B', 'Notes:', 'Spring 27'];

const typed: Record<string, (name: string, log: readonly number[]) => string> = {
  colon: (name, log) => `${name && `${name}: `}${log.join(' ') || '-'}`,
  commas: (name, log) => `${name && `${name}: `}${log.join(', ') || '-'}`,
  spaces: (name, log) => `${name}  ${log.join(' ') || '-'}`,
  brackets: (name, log) => `${name && `${name} = `}[${log.join(', ')}]`,
};
const delimiters: Record<string, string> = { tabs: '\t', CSV: ',', 'CSV with semicolons': ';' };
const layouts = [...Object.keys(typed), ...Object.keys(delimiters), 'Markdown'];

function randomTable(prng: Prng, names: readonly string[], mayCrash: boolean): LogTable {
  const logs = Array.from({ length: 3 + prng.below(3) }, () =>
    Array.from({ length: prng.pick([0, 1, 2, 3, 4, 4]) }, () => 1 + prng.below(4)).sort(),
  );
  // A spreadsheet of one column has no delimiter.
  if (logs.every(({ length }) => length < 2)) logs[1] = [1, 1];
  const crashed = mayCrash && prng.chance(0.2) ? [prng.below(logs.length)] : [];
  return { names: logs.map((_, at) => names[at] ?? `n${at + 1}`), logs, crashed };
}

/** Saves rows of cells as a spreadsheet does: each as wide as the widest, and quoted if need be. */
function saved(prng: Prng, rows: readonly string[][], delimiter: string): string[] {
  const margin = prng.chance(0.2) ? [''] : [];
  const quotesAll = prng.chance(0.3);
  const width = Math.max(...rows.map(({ length }) => length));
  const quote = (cell: string) => (quotesAll || cell.includes(delimiter) ? `"${cell}"` : cell);
  return rows.map((row) =>
    [...margin, ...row, ...Array(width - row.length).fill('')].map(quote).join(delimiter),
  );
}

/** The text around a table. The footer stands between two rows, where a page of a PDF ends. */
interface Extras {
  readonly title: string[];
  readonly footer: string[];
  readonly caption: string[];
}

function around<Line>(
  header: Line[],
  rows: Line[],
  extras: Extras,
  lineOf: (text: string) => Line,
) {
  const { title, footer, caption } = extras;
  const body = rows.toSpliced(2, 0, ...footer.map(lineOf));
  return [...title.map(lineOf), ...header, ...body, ...caption.map(lineOf)];
}

function linesOf(
  prng: Prng,
  layout: string,
  table: LogTable,
  isNamed: boolean,
  extras: Extras,
): string[] {
  const hasHeader = layout === 'Markdown' || prng.chance(0.5);
  const names = table.names.map((name) => (isNamed ? name : ''));
  const marks = names.map((_, node) => (table.crashed.includes(node) ? ' (down)' : ''));
  const write = typed[layout];
  if (write) {
    const rows = table.logs.map((log, node) => write(names[node] ?? '', log) + marks[node]);
    return around(hasHeader ? ['index 1 2 3 4'] : [], rows, extras, String);
  }
  const header = [prng.pick(isNamed ? ['', 'index', 'Server'] : ['index']), '1', '2', '3', '4'];
  const rows = table.logs.map((log, node) => [
    ...(isNamed || hasHeader ? [`${names[node]}${marks[node]}`] : []),
    ...log.map(String),
  ]);
  const delimiter = delimiters[layout];
  if (delimiter)
    return saved(
      prng,
      around(hasHeader ? [header] : [], rows, extras, (text) => [text]),
      delimiter,
    );
  const barred = (row: string[]) => `| ${row.join(' | ')} |`;
  return around([barred(header), '|---|---|---|---|---|'], rows.map(barred), extras, String);
}

export function pastedTable(prng: Prng, { mayCrash = true } = {}) {
  const [naming, names] = prng.pick(Object.entries(nameSets));
  const isNamed = names.length > 0;
  const table = randomTable(prng, names, mayCrash && isNamed);
  const isPlain = prng.chance(0.7);
  const maybe = (chance: number) =>
    prng.chance(chance) ? [prng.pick(isPlain ? plainTexts : doubtfulTexts)] : [];
  const extras = { title: maybe(0.5), footer: maybe(0.1), caption: maybe(0.3) };
  const end = prng.pick(['\n', '\r\n']);
  const text = linesOf(prng, prng.pick(layouts), table, isNamed, extras).join(end) + end;
  return { text, table, naming, isPlain, extras: Object.values(extras).flat() };
}
