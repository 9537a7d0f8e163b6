/** Generates the page of Redis and Raft commands from the definitions that COMMAND and RAFT HELP use. */

import { assertPresent } from '../../src/core/base/index.ts';
import { categoriesOf, type Usage } from '../../src/core/kv/index.ts';
import { raftSubcommands } from '../../src/node/server/commands/raft-commands.ts';
import { commandTable } from '../../src/node/server/commands/server-commands.ts';
import { codeBlock, plain, table } from './markdown.ts';

const commands = [...commandTable.listed()].sort((a, b) => (a.name < b.name ? -1 : 1));

type Command = (typeof commands)[number];

const headings: Readonly<Record<Command['group'], string>> = {
  string: 'Strings',
  bitmap: 'Bitmaps',
  hash: 'Hashes',
  list: 'Lists',
  set: 'Sets',
  'sorted-set': 'Sorted sets',
  stream: 'Streams',
  hyperloglog: 'HyperLogLog',
  geo: 'Geospatial indexes',
  generic: 'Keys',
  transactions: 'Transactions',
  scripting: 'Scripts and functions',
  pubsub: 'Pub/Sub',
  connection: 'Connections',
  server: 'Server',
  cluster: 'Redis Cluster',
  sentinel: 'Sentinel',
  raft: 'Raft commands',
};

/** Lists the categories that all subcommands share, and then those that only some have. HELP is left out. */
function categoriesCell(command: Command): string {
  const words = Object.keys(command.subcommands ?? {}).filter((word) => word !== 'help');
  const namesOf = (word?: string) => [...categoriesOf(command, word)].map((name) => `@${name}`);
  const shared = namesOf(words[0]).filter((name) =>
    words.every((word) => namesOf(word).includes(name)),
  );
  const wordsByExtra = new Map<string, string[]>();
  for (const word of words) {
    const extra = namesOf(word)
      .filter((name) => !shared.includes(name))
      .join(' ');
    if (extra) wordsByExtra.set(extra, [...(wordsByExtra.get(extra) ?? []), word.toUpperCase()]);
  }
  const extras = [...wordsByExtra].map(([extra, some]) => `also ${extra} for ${some.join(', ')}`);
  return [shared.join(' '), ...extras].join('; ');
}

function rowOf(command: Command): string[] {
  const { name, since, summary } = command;
  const shown = name.toUpperCase();
  return [
    since ? shown : `[${shown}](#${name})`,
    since ?? '',
    categoriesCell(command),
    plain(summary),
  ];
}

export function commandsPage(): string {
  const sections = Object.entries(headings).flatMap(([group, heading]) => [
    `## ${heading}`,
    table(
      ['command', 'since Redis', 'ACL categories', 'what it does'],
      commands.filter((command) => command.group === group).map(rowOf),
    ),
  ]);
  return [
    '# Commands',
    `A node answers these ${commands.length} commands on its RESP port. They follow Redis, apart from
[these differences](compatibility.md) and the [Raft commands](#raft-commands).
\`COMMAND DOCS\` and \`COMMAND INFO\` return the same facts, including those of most subcommands.`,
    'Commands on keys use the replicated state, and writes go through the Raft log. The other commands affect only one connection or one node.',
    ...sections,
    raftUsage(),
  ].join('\n\n');
}

function section(level: string, name: string, summary: string, usage: Usage, isAdmin: boolean) {
  const shown = name.toUpperCase();
  return [
    `${level} ${shown}`,
    ...(usage.args === '' ? [] : [codeBlock('text', `${shown} ${usage.args}`)]),
    [plain(summary), usage.details, isAdmin && 'It is in the ACL category `@admin`.']
      .filter(Boolean)
      .join(' '),
    `**Reply:** ${usage.reply}`,
  ];
}

function raftUsage(): string {
  const others = commands.filter(({ name, since }) => !since && name !== 'raft');
  return [
    `These commands are specific to leto-cluster. Send them to the RESP port of a node with any Redis client, for example
\`redis.call('RAFT', 'STATUS')\` in ioredis.`,
    '### RAFT',
    'Shows and controls Raft on the node that receives it.',
    ...[...raftSubcommands].flatMap(([name, { summary, usage, isAdmin }]) =>
      section('####', `raft ${name}`, summary, usage, isAdmin),
    ),
    ...others.flatMap((command) => {
      const { name, summary } = command;
      const usage = assertPresent(command.usage, `Redis lacks ${name}, so it needs a usage`);
      return section('###', name, summary, usage, categoriesOf(command).has('admin'));
    }),
  ].join('\n\n');
}
