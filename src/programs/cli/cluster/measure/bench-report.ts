/** Formats the result of `bench` as text or JSON. The measuring itself is in src/programs/check. */

import { pluralize } from '../../../../screens/picture/index.ts';
import type { BenchCell, BenchRun, CellResult } from '../../../check/index.ts';
import { alignColumns } from '../verbs/status-table.ts';

/** The output of `bench --json`. `bench --save` appends the same object to its file as one line. */
export interface BenchReport extends BenchRun {
  /** When the run ended, as an ISO date. */
  readonly at: string;
  readonly machine: { readonly cores: number; readonly cpu: string; readonly node: string };
  readonly nodes: number;
  readonly transport: string;
  readonly secondsPerCell: number;
  readonly rounds: number;
  /** Resident memory of the whole process: all nodes and the benchmark's own clients. */
  readonly memory: { readonly idleBytes: number; readonly loadedBytes: number };
  /** The time from the start of the program to the first acknowledged write. */
  readonly firstWriteMs: number;
}

type Column = readonly [title: string, text: (cell: CellResult) => string];

const columns: readonly Column[] = [
  ['OP', ({ op }) => op.toUpperCase()],
  ['CLIENTS', ({ clients }) => String(clients)],
  ['PIPELINE', ({ pipeline }) => String(pipeline)],
  ['BYTES', ({ valueBytes }) => String(valueBytes)],
  ['OPS/S', ({ opsPerSecond }) => String(opsPerSecond)],
  ['P50 MS', ({ p50Ms }) => String(p50Ms ?? '-')],
  ['P99 MS', ({ p99Ms }) => String(p99Ms ?? '-')],
];

/** Formats a benchmark report as text, compared with the earlier report `before` if there is one. */
export function benchText(report: BenchReport, before: BenchReport | null): string {
  const { nodes, transport, throughput, against, failover, memory, firstWriteMs } = report;
  const compared = [
    ...columns,
    ...(against ? comparison('THEIR OPS/S', 'OURS/THEIRS', against) : []),
    ...(before ? comparison('BEFORE', 'NOW/BEFORE', before.throughput) : []),
  ];
  const rows = throughput.map((cell) => compared.map(([, text]) => text(cell)));
  const refused = throughput.reduce((sum, cell) => sum + cell.refused, 0);
  return [
    `${pluralize(nodes, 'node')} over ${transport}, each write synced to every disk; requests go to the leader`,
    ...alignColumns([compared.map(([title]) => title), ...rows]),
    ...(refused === 0
      ? []
      : [`${refused} pipelines were refused, for example while the leader changed`]),
    `failover: median ${failover.p50Ms} ms, maximum ${failover.maxMs} ms of ${failover.kills} kills`,
    `memory: ${megabytes(memory.idleBytes)} idle, ${megabytes(memory.loadedBytes)} after the load`,
    `first acknowledged write: ${firstWriteMs} ms after the start of the program`,
  ].join('\n');
}

/** Returns two table columns: a baseline's throughput (from `others`), and our throughput divided by the baseline's. */
function comparison(title: string, ratioTitle: string, others: readonly CellResult[]): Column[] {
  const rateOf = (cell: BenchCell) => others.find((other) => isSameLoad(cell, other))?.opsPerSecond;
  return [
    [title, (cell) => String(rateOf(cell) ?? '-')],
    [ratioTitle, (cell) => ratioText(cell.opsPerSecond, rateOf(cell))],
  ];
}

function isSameLoad(a: BenchCell, b: BenchCell): boolean {
  return (
    a.op === b.op &&
    a.clients === b.clients &&
    a.pipeline === b.pipeline &&
    a.valueBytes === b.valueBytes
  );
}

function ratioText(ours: number, other: number | undefined): string {
  return other ? (ours / other).toFixed(2) : '-';
}

function megabytes(bytes: number): string {
  return `${Math.round(bytes / 1024 ** 2)} MB`;
}
