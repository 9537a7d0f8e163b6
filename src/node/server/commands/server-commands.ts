/** INFO and COMMAND, and the table of all commands that do not go through the log. */

import { textReply } from '../../../core/base/index.ts';
import { allCommands, findCommand } from '../../../core/kv/index.ts';
import { aclCommand } from './acl-commands.ts';
import { clusterCommands } from './cluster-commands.ts';
import { CommandDocs, commandSubcommands } from './command-docs.ts';
import { configCommand } from './config-commands.ts';
import { connectionCommands } from './connection-commands.ts';
import { infoText } from './info.ts';
import { latencyCommands } from './latency-commands.ts';
import { memoryCommand } from './memory-command.ts';
import { nodeCommands } from './node-commands.ts';
import { operatorCommands } from './operator-commands.ts';
import { pubsubCommands } from './pubsub-commands.ts';
import { raftCommands } from './raft-commands.ts';
import { replicaCommands } from './replica-commands.ts';
import { sentinelCommands } from './sentinel-commands.ts';
import type { CommandTable, NodeCommand, ServerCommand } from './server-command.ts';
import { transactionCommands } from './transaction-commands.ts';

const ownCommands: readonly ServerCommand[] = [
  {
    name: 'info',
    since: '1.0.0',
    inTransaction: 'queued',
    arity: -1,
    group: 'server',
    summary: "Reports this node's state and counters as text, including a section on Raft.",
    categories: ['dangerous'],
    readsState: () => true,
    run: ({ node }, sections) => textReply(infoText(node, sections)),
  },
  configCommand,
  {
    name: 'command',
    since: '2.8.13',
    arity: -1,
    group: 'server',
    summary: 'Describes the commands that this node knows.',
    categories: ['connection'],
    isContainer: true,
    subcommands: commandSubcommands,
    run: (_context, args) => {
      commandDocs ??= new CommandDocs(commandTable);
      return commandDocs.answer(args);
    },
  },
];

/** Looks up commands lazily, because ACL and COMMAND both use this table and are listed in it. */
export const commandTable: CommandTable = {
  find: (name) => findCommand(name) ?? findServerCommand(name),
  listed: () => [...[...allCommands()].filter(({ internalTo }) => !internalTo), ...table.values()],
};

const all: readonly ServerCommand[] = [
  aclCommand(commandTable),
  ...connectionCommands,
  ...transactionCommands,
  ...pubsubCommands,
  ...ownCommands,
  ...raftCommands,
  ...clusterCommands,
  ...sentinelCommands,
  ...latencyCommands,
  ...replicaCommands,
  ...nodeCommands,
  ...operatorCommands,
  memoryCommand,
];
/** The data behind COMMAND's replies. It is slow to build, so it is built on first use. */
let commandDocs: CommandDocs | null = null;
const table: ReadonlyMap<string, NodeCommand> = new Map(
  all.map((command) => [command.name, { kind: null, keys: null, ...command }]),
);

export function findServerCommand(name: string): NodeCommand | undefined {
  return table.get(name.toLowerCase());
}
