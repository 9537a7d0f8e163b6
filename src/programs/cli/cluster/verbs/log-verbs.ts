/** The subcommands `log` (the entries of a node's Raft log) and `logs` (a node's own log lines). */

import type { Command } from 'commander';
import type { LogAnswer, LogEntryView } from '../../../../core/control/index.ts';
import { print, printJson } from '../../shell/output.ts';
import { readWhole } from '../option-values.ts';
import { alignColumns } from './status-table.ts';
import { type GlobalOptions, globalOptionsOf, withCluster } from './verb.ts';

interface LogFlags {
  readonly from?: number;
  readonly to?: number;
}

const readIndex = readWhole(1, Number.MAX_SAFE_INTEGER);

export function defineLog(verb: Command): void {
  verb
    .argument('<node>', 'a running node')
    .option('--from <index>', 'index of the first entry', readIndex)
    .option('--to <index>', 'index of the last entry', readIndex)
    .action((node: string, flags: LogFlags) => showLog(node, flags, globalOptionsOf(verb)));
}

export function defineLogs(verb: Command): void {
  verb
    .argument('<node>', 'a node')
    .option('-f, --follow', 'keep printing new lines')
    .action((node: string, flags: { follow?: boolean }) =>
      showLines(node, flags.follow ?? false, globalOptionsOf(verb)),
    );
}

async function showLog(
  node: string,
  flags: LogFlags,
  { name, json }: GlobalOptions,
): Promise<void> {
  const { from = null, to = null } = flags;
  const answer = await withCluster(name, (client) => client.ask({ type: 'log', node, from, to }));
  if (json) printJson(answer);
  else print(logTable(answer).join('\n'));
}

const titles = ['INDEX', 'TERM', 'COMMITTED', 'APPLIED', 'COMMAND'];

function logTable({ node, firstLogIndex, entries }: LogAnswer): string[] {
  const rows = alignColumns([titles, ...entries.map(cellsOf)]);
  const lacksStart = firstLogIndex > 1 && (entries[0]?.index ?? firstLogIndex) === firstLogIndex;
  return lacksStart
    ? [`${node}: entries 1 to ${firstLogIndex - 1} are in a snapshot, or only on its disk`, ...rows]
    : rows;
}

function cellsOf({ index, term, command, committed, applied }: LogEntryView): string[] {
  const yesNo = (value: boolean) => (value ? 'yes' : 'no');
  return [String(index), String(term), yesNo(committed), yesNo(applied), command];
}

async function showLines(
  node: string,
  follow: boolean,
  { name, json }: GlobalOptions,
): Promise<void> {
  const show = (line: string) => (json ? printJson(lineObject(node, line)) : print(line));
  await withCluster(name, async (client) => {
    if (!follow) {
      (await client.ask({ type: 'lines', node })).lines.forEach(show);
      return;
    }
    const early: string[] = [];
    let onLines = (lines: readonly string[]) => {
      early.push(...lines);
    };
    const { lines } = await client.lines(node, (more) => onLines(more));
    [...lines, ...early].forEach(show);
    onLines = (more) => more.forEach(show);
    await client.untilClosed();
  });
}

function lineObject(node: string, text: string) {
  const [at = ''] = text.split(' ', 1);
  // The user may have typed `N1`, but node ids are lower case.
  return { at, node: node.toLowerCase(), line: text.slice(at.length + 1) };
}
