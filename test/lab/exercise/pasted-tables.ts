/** Writes random tables of logs as people type them and spreadsheets save them, with text around them. */

import type { Prng } from '../../../src/core/base/index.ts';
import type { LogTable } from '../../../src/lab/harness/exercise/index.ts';

const nameSets = [
  ['numbered', ['S1', 'S2', 'S3', 'S4', 'S5']],
  ['lettered', ['a', 'b', 'c', 'd', 'e']],
  ['spaced', ['Server 1', 'Server 2', 'Server 3', 'Server 4', 'Server 5']],
  ['roles', ['leader', 'F1', 'F2', 'F3', 'F4']],
  ['free', ['Ann', 'Bo', 'Cy', 'Dave', 'Eve']],
  ['free', ['Paris', 'New York', 'Tokyo', 'São Paulo', 'Oslo']],
  ['free', ['top', 'S1', 'witness', 'S2', 'spare']],
  ['none', []],
] as const;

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
/** Text that could be a node with an odd name. The reader's lists have few of these words. */
const doubtfulTexts = [
  ...['Confidential', 'Round 2', 'Cluster B', 'Notes:', 'Spring 27', 'Round 1', 'Seite 1'],
  ...['Final Round', 'Aufgabe 3', 'Sheet1', '2. Wahl', '(f)', 'Blatt 4, Teil 1', 'Spring 2027'],
];
/** These are written exactly like a row, so only their place above or below the table gives them away. */
const labelledNumbers = ['Round: 2', 'Gruppe: 1', 'Punkte: 10', 'Version = 1', 'Leader: 2'];
const corners = ['', 'index', 'Server'];
const oddCorners = ['Machine', 'Knoten', 'pos', 'x', 'Q1', 'Round 2', 'Who'];
const totalNames = ['Total', 'Copies', 'Summe', 'Replicated', 'All', 'N'];
const prefixes = ['> ', '>', '# ', '// ', ' * ', '% ', '> > ', '-- ', '    ', '#\t'];

/** Each changes an answer, so its table must be refused. */
const rowRemarks = [
  'killed',
  'leader',
  'leader, term 6',
  'offline',
  'unplugged',
  'en panne',
  'term 6',
];
const remarkForms = [
  (remark: string) => ` (${remark})`,
  (remark: string) => ` [${remark}]`,
  (remark: string) => ` <- ${remark}`,
  (remark: string) => `  ${remark}`,
  () => '*',
];
const statements = [
  (name: string) => `${name} is unplugged.`,
  (name: string) => `Who wins if ${name} goes away?`,
  (name: string) => `Leader: ${name}`,
  (name: string) => `Note: ${name} was elected last`,
  () => 'commitIndex = 1',
  () => 'Current term: 6',
  () => 'The last one has crashed.',
  () => 'The cluster has seven servers.',
];

const typed: Record<string, (name: string, log: readonly number[]) => string> = {
  colon: (name, log) => `${name && `${name}: `}${log.join(' ') || '-'}`,
  commas: (name, log) => `${name && `${name}: `}${log.join(', ') || '-'}`,
  spaces: (name, log) => `${name}  ${log.join(' ') || '-'}`,
  'single spaces': (name, log) => `${name} ${log.join(' ') || '-'}`,
  brackets: (name, log) => `${name && `${name} = `}[${log.join(', ')}]`,
};
const delimiters: Record<string, string> = { tabs: '\t', CSV: ',', 'CSV with semicolons': ';' };
const layouts = [...Object.keys(typed), ...Object.keys(delimiters), 'Markdown'];

function randomTable(prng: Prng, names: readonly string[], mayCrash: boolean): LogTable {
  // In homework, nearly every log begins in term 1.
  const isUsual = prng.chance(0.5);
  const term = (_: unknown, at: number) => (isUsual && at === 0 ? 1 : 1 + prng.below(4));
  const logs = Array.from({ length: 3 + prng.below(3) }, () =>
    Array.from({ length: prng.pick([0, 1, 2, 3, 4, 4]) }, term).sort(),
  );
  // A spreadsheet of one column has no delimiter.
  if (logs.every(({ length }) => length < 2)) logs[1] = [1, 1];
  const crashed = mayCrash && prng.chance(0.2) ? [prng.below(logs.length)] : [];
  return { names: logs.map((_, at) => names[at] ?? `n${at + 1}`), logs, crashed };
}

/** Counts or adds up each column. */
function totalsOf(prng: Prng, { logs }: LogTable): number[] {
  const isSum = prng.chance(0.5);
  const columns = [0, 1, 2, 3].map((at) => logs.flatMap((log) => log[at] ?? []));
  return columns
    .filter(({ length }) => length > 0)
    .map((terms) => (isSum ? terms.reduce((a, b) => a + b) : terms.length));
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

interface Row {
  readonly name: string;
  readonly log: readonly number[];
  /** Follows the name or the log. */
  readonly mark: string;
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

function linesOf(prng: Prng, rows: readonly Row[], corner: string, extras: Extras): string[] {
  const layout = prng.pick(layouts);
  const isNamed = rows[0]?.name !== '';
  const hasHeader = layout === 'Markdown' || prng.chance(0.5);
  const isAtName = isNamed && prng.chance(0.5);
  const write = typed[layout];
  if (write) {
    const lines = rows.map(({ name, log, mark }) =>
      isAtName ? write(name + mark, log) : write(name, log) + mark,
    );
    const label = `${corner}${corner && prng.pick(['', ':'])}`;
    return around(hasHeader ? [`${label} 1 2 3 4`] : [], lines, extras, String);
  }
  const header = [corner, '1', '2', '3', '4'];
  const cells = rows.map(({ name, log, mark }) => [
    ...(isNamed || hasHeader ? [isAtName ? name + mark : name] : []),
    ...log.map(String),
    ...(mark && !isAtName ? [mark.trim()] : []),
  ]);
  const delimiter = delimiters[layout];
  if (delimiter)
    return saved(
      prng,
      around(hasHeader ? [header] : [], cells, extras, (text) => [text]),
      delimiter,
    );
  const barred = (row: string[]) => `| ${row.join(' | ')} |`;
  return around([barred(header), '|---|---|---|---|---|'], cells.map(barred), extras, String);
}

/**
 * A `plain` paste has only text that cannot be a node. A `doubtful` one has a title, a header or a total that could be.
 * One with a `remark` says something that changes the answers.
 */
export function pastedTable(prng: Prng) {
  const [naming, names] = prng.pick(nameSets);
  const isNamed = names.length > 0;
  const table = randomTable(prng, names, isNamed);
  const kind = prng.pick(['plain', 'plain', 'plain', 'doubtful', 'doubtful', 'remark'] as const);
  const isDoubtful = kind === 'doubtful';
  const maybe = (chance: number, more: readonly string[]) =>
    prng.chance(chance) ? [prng.pick(isDoubtful ? [...doubtfulTexts, ...more] : plainTexts)] : [];
  const extras = {
    title: maybe(0.5, labelledNumbers),
    footer: maybe(0.1, []),
    caption: maybe(0.3, labelledNumbers),
  };
  const rows = table.logs.map((log, node) => ({
    name: names[node] ?? '',
    log,
    mark: table.crashed.includes(node) ? ' (down)' : '',
  }));
  if (kind === 'remark') {
    const row = prng.pick(rows);
    if (prng.chance(0.5)) row.mark += prng.pick(remarkForms)(prng.pick(rowRemarks));
    else prng.pick(Object.values(extras)).push(prng.pick(statements)(row.name || 'n2'));
  }
  const total = isDoubtful && prng.chance(0.3) ? [prng.pick(totalNames)] : [];
  const totals = total.map((name) => ({ name, log: totalsOf(prng, table), mark: '' }));
  const corner = prng.pick(
    isDoubtful ? [...corners, ...oddCorners] : isNamed ? corners : ['index'],
  );
  const prefix = prng.chance(0.3) ? prng.pick(prefixes) : '';
  const end = prng.pick(['\n', '\r\n']);
  const lines = linesOf(prng, [...rows, ...totals], corner, extras);
  const textWith = (start: string) => lines.map((line) => start + line + end).join('');
  return { text: textWith(prefix), withoutPrefix: textWith(''), table, naming, kind, extras };
}
