/** The columns of a slide that show majorities, leases and disks. */

import type { LeaseLine, LeaseRow, Majority, Slide, SlideRow } from '../../picture/index.ts';
import type { Line, Span } from '../terminal/paint.ts';
import { entryLook } from '../text/entry-look.ts';
import { alert, oneLine, quiet, spread, strong } from '../text/format.ts';
import type { Column } from './blocks.ts';

const leaseColumns = 28;
const clockColumns = 11;
/** Only the latest entries of a disk are drawn. */
const diskEntriesMax = 4;
const diskColumns = 4 * diskEntriesMax + 1;

function bandOf({ term, isImpossible }: Majority, text: string): Span {
  if (isImpossible) return alert(text.replaceAll('█', '✗'));
  return term === null ? quiet(text.replaceAll('█', '░')) : { text, term };
}

/** Each majority is a bar beside its nodes, so a shared node has two. A supposed one is shaded. */
export function majorityColumn({ majorities, rows }: Slide, blockRows: number): Column {
  return rows.map(({ node }) => {
    const line = majorities.map((one) => bandOf(one, one.nodes.includes(node.id) ? '██ ' : '   '));
    return Array<Line>(blockRows).fill(line);
  });
}

/** The colour follows the words, because directly below a bar it would seem to continue that bar. */
export function majorityLegend({ majorities }: Slide): Line[] {
  return majorities.map((one) => [
    strong(oneLine([one.nodes.join(', '), one.label].filter(Boolean).join(': '))),
    bandOf(one, ' ██'),
  ]);
}

export function leaseHeading({ lengthMs }: LeaseLine): Line {
  return spread([quiet('0')], [quiet(`${lengthMs} ms`)], leaseColumns);
}

/** Each span has a line, which the present crosses. A node's clock is beside the first. */
export function leaseColumn(line: LeaseLine): Column {
  return line.rows.map((row) => {
    const isFast = row.spans.some(({ skippedMs }) => skippedMs > 0);
    const clock = (isFast ? alert : quiet)(` clock ${row.clockMs}`.padEnd(clockColumns));
    const [first, second] = row.spans.slice(-2);
    return [[...spanLine(line, first), clock], spanLine(line, second)];
  });
}

function spanLine(
  { lengthMs, nowMs }: LeaseLine,
  span: LeaseRow['spans'][number] | undefined,
): Line {
  const columnOf = (ms: number) =>
    Math.min(leaseColumns - 1, Math.round((leaseColumns * ms) / lengthMs));
  const [from, to] = span ? [columnOf(span.startMs), columnOf(span.endMs)] : [0, 0];
  const word = span?.kind === 'lease' ? 'lease' : span?.skippedMs ? 'jumped' : 'no vote';
  const bar = word.padStart(to - from, span?.isOver ? '·' : span?.kind === 'lease' ? '█' : '▒');
  return Array.from({ length: leaseColumns }, (_, at): Span => {
    const text = (span && bar[at - from]) ?? '';
    // The line of the present passes behind a word.
    if (at === columnOf(nowMs) && !/[a-z ]/.test(text)) return strong('┃');
    if (!span || text === '') return { text: ' ' };
    return at < to ? { ...barLook(span), text, standsForFill: !/[a-z]/.test(text) } : quiet(text);
  });
}

/** A lease has the colour of its term, and is dimmed when it is over. A promise is grey, and fades likewise. */
function barLook({ kind, term, isOver }: LeaseRow['spans'][number]): Omit<Span, 'text'> {
  if (kind === 'promise') return isOver ? { fill: 'soft' } : { fill: 'solid', tone: 'quiet' };
  return { fill: 'solid', term, ...(isOver && { tone: 'quiet' }) };
}

export const diskHeading: Line = [
  quiet('memory'.padEnd(diskColumns)),
  quiet('disk'.padEnd(diskColumns)),
];

/** A node's entries and commit index in memory, beside its entries, term and vote on disk. */
export function diskColumn({ rows }: Slide): Column {
  return rows.map((row) => {
    const { node, stored } = row;
    const isDead = node.state === 'dead';
    const memory: Line[] = isDead
      ? [[alert('✗ erased')], []]
      : [
          entriesOf(row, 'memory', row.showsCommitment),
          [quiet(`commitIndex ${node.report?.commitIndex ?? 0}`)],
        ];
    const isBehind = (stored?.lastLogIndex ?? 0) < (node.report?.lastLogIndex ?? 0);
    const disk: Line[] = [
      entriesOf(row, 'disk', false),
      [quiet(`term ${stored?.term ?? 0}, vote ${stored?.votedFor ?? '-'}`)],
      isBehind ? [alert(isDead ? '✗ cache lost' : '! only in cache')] : [],
    ];
    return disk.map((line, at) => [
      ...spread(memory[at] ?? [], [], diskColumns),
      ...spread(line, [], diskColumns),
    ]);
  });
}

function entriesOf(
  { cells, stored, node }: SlideRow,
  place: 'memory' | 'disk',
  showsCommitment: boolean,
): Line {
  return cells.slice(-diskEntriesMax).flatMap(({ index, term, isCommitted }): Line => {
    if (term === null) return [];
    const isCached = place === 'disk' && index > (stored?.lastLogIndex ?? 0);
    if (isCached) return [alert(node.state === 'dead' ? ' ✗  ' : `!${term}! `)];
    const isFilled = showsCommitment && isCommitted;
    const unfilled = showsCommitment ? `(${term})` : `|${term}|`;
    const text = isFilled ? `[${term}]` : unfilled;
    return [{ ...entryLook(term, isFilled).style, text }, { text: ' ' }];
  });
}
