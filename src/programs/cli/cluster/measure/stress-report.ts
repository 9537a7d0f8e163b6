/** Formats the result of `leto-cluster stress` as text or JSON. The test itself is in src/programs/check. */

import { joinNames } from '../../../../core/base/index.ts';
import type { StressOptions, StressPhase, StressRun } from '../../../check/index.ts';

/** The output of `stress --json`. */
interface StressReport extends StressOptions {
  readonly ok: boolean;
  /** The duration of the inserts; null when not all of them were done. */
  readonly seconds: number | null;
  readonly entriesPerSecond: number | null;
  readonly resent: number;
  readonly stages: readonly StressPhase[];
  readonly failures: readonly string[];
}

/** A full run compares the nodes three times: after the inserts, the restart, and the loss of a disk. */
const phaseCount = 3;

export function toStressReport(
  { insertion, stages, failures }: StressRun,
  { entries, clients, batch }: StressOptions,
): StressReport {
  const isEqual = stages.every(({ differences }) => differences.length === 0);
  const seconds = insertion && insertion.insertMs / 1000;
  return {
    ok: isEqual && stages.length === phaseCount && failures.length === 0,
    entries,
    clients,
    batch,
    seconds: seconds && Number(seconds.toFixed(3)),
    entriesPerSecond: seconds && Math.round(entries / seconds),
    resent: insertion?.resent ?? 0,
    stages,
    failures,
  };
}

export function stressText(report: StressReport): string {
  const { ok, entries, seconds, entriesPerSecond } = report;
  return [
    ...report.stages.flatMap(phaseLines),
    ...report.failures,
    ...(seconds === null
      ? []
      : [`${entries} entries in ${seconds} s: ${entriesPerSecond} entries/s`]),
    ok ? 'ok' : 'NOT ok',
  ].join('\n');
}

function phaseLines({
  after,
  nodes,
  keys,
  log,
  commitIndex,
  term,
  differences,
}: StressPhase): string[] {
  if (differences.length > 0) return [`after ${after} the nodes differ:`, ...indent(differences)];
  return [
    `after ${after}: all committed up to ${commitIndex} in term ${term}`,
    ...indent([`equal on ${joinNames(nodes)}: ${logText(log)}; ${keys} keys with their values`]),
  ];
}

function logText(log: StressPhase['log']): string {
  if (log === null) return 'no entries of the log, since all have left the memory';
  const note = log.from === 1 ? '' : ` (earlier ones have left the memory)`;
  return `entries ${log.from} to ${log.to} of the log${note}`;
}

function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}
