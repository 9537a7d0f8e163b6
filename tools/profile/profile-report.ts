/** Formats a profile as text: each thread's cost per command, and the most expensive functions. */

import { alignColumns } from '../../src/programs/cli/cluster/verbs/status-table.ts';
import { partOf, placeOf } from './call-frames.ts';
import { allocationTree, type CallNode, costsOf, timeTree, totalOf } from './call-tree.ts';
import type { ProfileRun } from './measure.ts';

const functionsShown = 25;
const allocationsShown = 15;
const syscallsShown = 8;

export function profileText(run: ProfileRun, leader: string): string {
  const threads = [...run.counts.result.keys()];
  const followers = threads.filter((name) => /^n\d+$/.test(name) && name !== leader);
  const shown = [leader, `${leader}-disk`, ...followers.slice(0, 1)];
  return [
    `${run.counts.speed}; the leader is ${leader}`,
    '',
    'Each thread: shares of the time, and costs of one command',
    ...alignColumns([
      threadColumns.map(([title]) => title),
      ...threads.map((name) => threadColumns.map(([, text]) => text(run, name))),
    ]),
    ...shown.flatMap((name) => timeText(run, name)),
    ...allocationText('allocations', run.allocations, leader),
    ...allocationText('allocations that outlive a minor garbage collection', run.survivors, leader),
    ...syscallText(run),
  ].join('\n');
}

type Column = readonly [title: string, text: (run: ProfileRun, thread: string) => string];

const threadColumns: readonly Column[] = [
  ['THREAD', (_, name) => name],
  ['CPU', share((counts) => counts.scheduling?.cpuMs)],
  ['BUSY', share(({ busyMs }) => busyMs)],
  ['GC', share(({ garbageCollectionMs }) => garbageCollectionMs)],
  ['NO CORE', share((counts) => counts.scheduling?.waitedForCpuMs)],
  ['DELAY P99', ({ counts }, name) => `${counts.result.get(name)?.loopDelayMsP99.toFixed(1)} ms`],
  ['WAKE-UPS', perCommand((counts) => counts.scheduling?.wakeUps)],
  ['MESSAGES', perCommand(({ messages }) => messages)],
  ['IMMEDIATES', perCommand(({ immediates }) => immediates)],
  ['SYNCS', perCommand(({ syncs }) => syncs)],
  ['WRITTEN', perCommand(({ writtenBytes }) => writtenBytes, 'B')],
  ['ALLOCATED', ({ allocations }, name) => bytesPerCommand(allocations, name)],
  ['SURVIVED', ({ survivors }, name) => bytesPerCommand(survivors, name)],
  ['SYSCALLS', syscallsPerCommand],
];

type Counts = ProfileRun['counts']['result'] extends ReadonlyMap<string, infer C> ? C : never;

function share(read: (counts: Counts) => number | undefined) {
  return ({ counts }: ProfileRun, name: string): string => {
    const own = counts.result.get(name);
    const ms = own && read(own);
    return own && ms !== undefined ? `${((100 * ms) / own.elapsedMs).toFixed(1)} %` : '-';
  };
}

function perCommand(read: (counts: Counts) => number | undefined, unit = '') {
  return ({ counts }: ProfileRun, name: string): string => {
    const own = counts.result.get(name);
    const sum = own && read(own);
    return sum === undefined ? '-' : quantity(sum / counts.commands, unit);
  };
}

function bytesPerCommand({ result, commands }: ProfileRun['allocations'], name: string): string {
  const profile = result.get(name);
  return profile ? quantity(totalOf(allocationTree(profile)) / commands, 'B') : '-';
}

function syscallsPerCommand({ syscalls }: ProfileRun, name: string): string {
  const measured = syscalls.get(name);
  if (!measured) return '-';
  const sum = [...measured.result.values()].reduce((total, calls) => total + calls, 0);
  return quantity(sum / measured.commands);
}

/** Rounds to two significant digits, or to a whole number from 100 up. */
function quantity(value: number, unit = ''): string {
  const text = value >= 100 ? value.toFixed(0) : Number(value.toPrecision(2)).toString();
  return unit ? `${text} ${unit}` : text;
}

function timeText({ cpu }: ProfileRun, thread: string): string[] {
  const profile = cpu.result.get(thread);
  if (!profile) return [];
  const tree = timeTree(profile);
  return costText(
    `${thread}: time of one command, in microseconds, with waits in system calls`,
    tree,
    {
      commands: cpu.commands / 1000,
      count: functionsShown,
    },
  );
}

function allocationText(
  what: string,
  { result, commands }: ProfileRun['allocations'],
  thread: string,
): string[] {
  const profile = result.get(thread);
  if (!profile) return [];
  const title = `${thread}: ${what} of one command, in bytes`;
  return costText(title, allocationTree(profile), { commands, count: allocationsShown });
}

/** Lists the parts of the program, and then the functions, sorted by self cost. */
function costText(
  title: string,
  tree: CallNode,
  { commands, count }: { readonly commands: number; readonly count: number },
): string[] {
  const total = totalOf(tree);
  const costs = costsOf(tree);
  const parts = new Map<string, number>();
  for (const { frame, self } of costs)
    parts.set(partOf(frame), (parts.get(partOf(frame)) ?? 0) + self);
  const percent = (cost: number) => `${((100 * cost) / total).toFixed(1)} %`;
  const rows = costs
    .slice(0, count)
    .map(({ frame, self }) => [
      quantity(self / commands),
      percent(self),
      frame.functionName || '(anonymous)',
      placeOf(frame),
    ]);
  const partTexts = [...parts]
    .sort(([, a], [, b]) => b - a)
    .filter(([, cost]) => cost / total >= 0.01)
    .map(([part, cost]) => `${part} ${percent(cost)}`);
  return [
    '',
    `${title}: ${quantity(total / commands)}`,
    partTexts.join(', '),
    ...alignColumns([['ITSELF', 'SHARE', 'FUNCTION', 'PLACE'], ...rows]),
  ];
}

function syscallText({ syscalls }: ProfileRun): string[] {
  return [...syscalls].flatMap(([thread, { result, commands }]) => {
    if (result.size === 0) return [];
    const most = [...result].sort(([, a], [, b]) => b - a).slice(0, syscallsShown);
    const texts = most.map(([name, calls]) => `${name} ${quantity(calls / commands)}`);
    return ['', `${thread}: system calls of one command: ${texts.join(', ')}`];
  });
}
