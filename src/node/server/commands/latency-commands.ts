/** MONITOR, SLOWLOG and LATENCY, which show the commands that this node receives and which of them were slow. */

import {
  arrayReply,
  bulkReply,
  errorReply,
  integerReply,
  mapReply,
  okReply,
  type Reply,
  textReply,
} from '../../../core/base/index.ts';
import { fieldsReply } from '../../../core/kv/index.ts';
import type { CommandCounts } from '../statistics/command-statistics.ts';
import type { SlowCommand } from '../statistics/slow-log.ts';
import { parseInteger } from './integers.ts';
import type { Args, CommandContext, ServerCommand } from './server-command.ts';
import { withSubcommands } from './subcommands.ts';

const slowCommandsDefault = 10;
const anyNames = { min: 0, max: 1024 };

function showSlowCommands(
  { node: { statistics } }: CommandContext,
  [digits = String(slowCommandsDefault)]: Args,
): Reply {
  const count = parseInteger(digits);
  if (count === null || count < -1)
    return errorReply('ERR count should be greater than or equal to -1');
  const { commands } = statistics.slowLog;
  return arrayReply(commands.slice(0, count === -1 ? undefined : count).map(showSlowCommand));
}

function showSlowCommand(command: SlowCommand): Reply {
  return arrayReply([
    integerReply(command.id),
    integerReply(Math.floor(command.atMs / 1000)),
    integerReply(Math.round(command.tookMs * 1000)),
    arrayReply(command.words.map(bulkReply)),
    bulkReply(command.address),
    bulkReply(command.clientName),
  ]);
}

function showLatest({ node: { statistics } }: CommandContext): Reply {
  return arrayReply(
    [...statistics.latency.kinds()].map(([name, { samples, maxMs }]) => {
      const { second = 0, tookMs = 0 } = samples.at(-1) ?? {};
      return arrayReply([bulkReply(name), ...[second, tookMs, maxMs].map(integerReply)]);
    }),
  );
}

function showHistory({ node: { statistics } }: CommandContext, [event = '']: Args): Reply {
  const samples = statistics.latency.samplesOf(event);
  return arrayReply(
    samples.map(({ second, tookMs }) => arrayReply([integerReply(second), integerReply(tookMs)])),
  );
}

/** LATENCY HISTOGRAM: each command's cumulative call counts, in buckets of power-of-two microseconds. */
function showHistogram({ node: { statistics } }: CommandContext, names: Args): Reply {
  const wanted = new Set(names.map((name) => name.toLowerCase()));
  return mapReply(
    [...statistics.commands.commands()]
      .filter(([name, { calls }]) => calls > 0 && (wanted.size === 0 || wanted.has(name)))
      .map(([name, counts]) => [bulkReply(name), histogramOf(counts)]),
  );
}

function histogramOf({ calls, ranges }: CommandCounts): Reply {
  const steps: [Reply, Reply][] = [];
  let count = 0;
  for (const [power, more] of ranges.entries()) {
    count += more;
    if (more > 0) steps.push([integerReply(2 ** (power + 1)), integerReply(count)]);
  }
  return fieldsReply({ calls, histogram_usec: mapReply(steps) });
}

const disabledText =
  'Latency monitoring is disabled at this node. Use "CONFIG SET latency-monitor-threshold <milliseconds>" to ' +
  'enable it.';

function diagnose({ node: { statistics } }: CommandContext): Reply {
  const { latency } = statistics;
  if (latency.thresholdMs === 0) return textReply(disabledText);
  const lines = [...latency.kinds()].map(([name, { samples, maxMs }]) => {
    const sumMs = samples.reduce((sum, { tookMs }) => sum + tookMs, 0);
    const averageMs = Math.round(sumMs / samples.length);
    return `${name}: ${samples.length} seconds with latency spikes, ${averageMs} ms on average, ${maxMs} ms at most.`;
  });
  return textReply(
    lines.length === 0
      ? `Nothing took ${latency.thresholdMs} ms or longer since the monitor was enabled.`
      : lines.join('\n'),
  );
}

/** The longest bar in LATENCY GRAPH, in characters. */
const barCharsMax = 40;

function drawGraph({ node: { statistics } }: CommandContext, [event = '']: Args): Reply {
  const samples = statistics.latency.samplesOf(event);
  if (samples.length === 0) return errorReply(`ERR No samples available for event '${event}'`);
  const highestMs = Math.max(...samples.map(({ tookMs }) => tookMs));
  const lines = samples.map(({ second, tookMs }) => {
    const bar = '#'.repeat(Math.ceil((tookMs / highestMs) * barCharsMax));
    return `${new Date(second * 1000).toISOString().slice(11, 19)} ${bar} ${tookMs} ms`;
  });
  return textReply(lines.join('\n'));
}

const server = { group: 'server', inTransaction: 'queued', arity: -2 } as const;

export const latencyCommands: readonly ServerCommand[] = [
  {
    name: 'monitor',
    showsAnyValue: () => true,
    arity: 1,
    group: 'server',
    since: '1.0.0',
    summary:
      'Shows the commands that this node accepts, other than those in @admin, without passwords.',
    categories: ['admin'],
    run: ({ connection, node }) => {
      node.monitors.add(connection, node.access.known.admission);
      return okReply;
    },
  },
  {
    ...server,
    name: 'slowlog',
    showsAnyValue: ([word = '']) => /^get$/i.test(word),
    since: '2.2.12',
    summary: 'Shows the commands that this node was slow to answer.',
    ...withSubcommands('slowlog', {
      get: {
        categories: ['admin'],
        argCount: { min: 0, max: 1 },
        help: [
          '[<count>]',
          "Lists slow commands, newest first: 10 by default, or all for -1. Each has an\nID, a Unix time, a duration in microseconds, its words, and the client's\naddress and name.",
        ],
        run: showSlowCommands,
      },
      len: {
        categories: ['admin'],
        help: ['', 'Counts the slow commands that this node remembers.'],
        run: ({ node }) => integerReply(node.statistics.slowLog.commands.length),
      },
      reset: {
        categories: ['admin'],
        help: ['', 'Forgets all slow commands.'],
        run: ({ node }) => {
          node.statistics.slowLog.clear();
          return okReply;
        },
      },
    }),
  },
  {
    ...server,
    name: 'latency',
    since: '2.8.13',
    summary: "Shows this node's latency spikes, and how long its commands take.",
    ...withSubcommands('latency', {
      doctor: {
        categories: ['admin'],
        help: ['', 'Summarizes the spikes of each event in a sentence.'],
        run: diagnose,
      },
      graph: {
        categories: ['admin'],
        argCount: 1,
        help: ['<event>', 'Draws a bar for each second in which the event had a spike.'],
        run: drawGraph,
      },
      history: {
        categories: ['admin'],
        argCount: 1,
        help: ['<event>', "Lists an event's spikes, each as a Unix time and milliseconds."],
        run: showHistory,
      },
      latest: {
        categories: ['admin'],
        help: ['', "Shows each event's last spike, and its longest."],
        run: showLatest,
      },
      reset: {
        categories: ['admin'],
        argCount: anyNames,
        help: ['[<event> ...]', 'Forgets the spikes of the given events, or of all.'],
        run: ({ node }, events) => integerReply(node.statistics.latency.reset(events)),
      },
      histogram: {
        categories: ['admin'],
        argCount: anyNames,
        help: [
          '[<command> ...]',
          'Shows how many calls of each command finished within 2, 4, 8, ...\nmicroseconds. Without names, it covers every command that has been called.',
        ],
        run: showHistogram,
      },
    }),
  },
];
