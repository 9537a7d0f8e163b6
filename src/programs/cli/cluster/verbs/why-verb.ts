/** The `why` subcommand, which prints the history of a log entry. src/core/control builds that history. */

import type { Command } from 'commander';
import {
  checkSupported,
  type EntryHistory,
  type EntryLifecycle,
} from '../../../../core/control/index.ts';
import { exactTimeOfDay, wrapIndented } from '../../../../screens/picture/index.ts';
import { print, printJson } from '../../shell/output.ts';
import { readWhole } from '../option-values.ts';
import { type GlobalOptions, globalOptionsOf, withCluster } from './verb.ts';

interface WhyFlags {
  readonly node?: string | null;
}

export function defineWhy(verb: Command): void {
  verb
    .argument('[index]', 'the index of the entry', readWhole(1, Number.MAX_SAFE_INTEGER))
    .option('--node <node>', 'show only what this node knows; `leader` works too')
    .action((index: number | undefined, flags: WhyFlags) =>
      index === undefined
        ? showDropped(globalOptionsOf(verb))
        : why(index, flags, globalOptionsOf(verb)),
    );
}

/** Runs `why` without an index: lists the discarded log entries, or prints the full history if there is just one. */
async function showDropped({ name, json }: GlobalOptions): Promise<void> {
  const view = await withCluster(name, async (client) => (await client.watch()).view());
  checkSupported(view, 'why');
  const { dropped } = view;
  const lost = dropped.flatMap(({ entries }) => entries.filter(({ fate }) => isGone(fate)));
  const [first, ...others] = lost;
  if (json) printJson(dropped);
  else if (!first) print('no entry was dropped; why <index> shows the history of any entry');
  else if (others.length === 0) print(entryLines(first).join('\n'));
  else
    print([...lost.map(({ title }) => title), 'why <index> shows the history of one'].join('\n'));
}

function isGone(fate: EntryLifecycle['fate']): boolean {
  return fate === 'dropped' || fate === 'lost';
}

async function why(
  index: number,
  { node = null }: WhyFlags,
  { name, json }: GlobalOptions,
): Promise<void> {
  const history = await withCluster(name, (client) => client.ask({ type: 'why', index, node }));
  if (json) printJson(history);
  else print(historyLines(history).join('\n'));
}

function historyLines({ entries, note }: EntryHistory): string[] {
  const notes = note === null ? [] : wrapIndented(note, '');
  return [...entries.flatMap(entryLines), ...notes];
}

function entryLines({ title, steps, because }: EntryLifecycle): string[] {
  const times = steps.map(({ at }) => (at === null ? '' : exactTimeOfDay(at)));
  return [
    title,
    ...wrapIndented(because, '  '),
    ...steps.flatMap(({ text }, at) => {
      const [first = '', ...others] = wrapIndented(text, ' '.repeat(timeColumns + 4));
      return [
        `  ${(times[at] ?? '').padEnd(timeColumns)}${first.slice(timeColumns + 2)}`,
        ...others,
      ];
    }),
  ];
}

const timeColumns = '00:00:00.000'.length;
