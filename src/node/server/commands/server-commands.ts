/** INFO and COMMAND, and the table of all commands that do not go through the log. */

import { bulkReply } from '../../../core/base/index.js';
import { allCommands, findCommand } from '../../../core/kv/index.js';
import { aclCommand } from './acl-commands.js';
import { clusterCommands } from './cluster-commands.js';
import { CommandDocs, commandSubcommands } from './command-docs.js';
import { configCommand } from './config-commands.js';
import { connectionCommands } from './connection-commands.js';
import { infoText } from './info.js';
import { latencyCommands } from './latency-commands.js';
import { memoryCommand } from './memory-command.js';
import { nodeCommands } from './node-commands.js';
import { operatorCommands } from './operator-commands.js';
import { pubsubCommands } from './pubsub-commands.js';
import { raftCommands } from './raft-commands.js';
import { replicaCommands } from './replica-commands.js';
import { sentinelCommands } from './sentinel-commands.js';
import type { CommandTable, NodeCommand, ServerCommand } from './server-command.js';
import { transactionCommands } from './transaction-commands.js';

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
    run: ({ node }, sections) => bulkReply(infoText(node, sections)),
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
