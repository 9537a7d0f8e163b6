/**
 * Redis's operator commands. SAVE, BGSAVE and BGREWRITEAOF write a snapshot. Commands that do not apply here, such as
 * SHUTDOWN and REPLICAOF, reply with an error that names the alternative.
 */

import {
  arrayReply,
  errorReply,
  integerReply,
  okReply,
  type Reply,
  syntaxErrorReply,
} from '../../../core/base/index.ts';
import { replyToAdmin } from '../admin-reply.ts';
import { PendingReply } from '../client/pending-command.ts';
import type { NodeContext } from '../node-context.ts';
import type { CommandContext, ServerCommand } from './server-command.ts';
import { withSubcommands } from './subcommands.ts';

/** Writes a snapshot. `onDone` also gets OK if the latest snapshot is already up to date. */
function save(node: NodeContext, onDone: (reply: Reply) => void): void {
  node.admin({
    command: { type: 'snapshot' },
    settle: (outcome) => {
      if (outcome.type === 'nothingNew') node.lastSave.confirm();
      onDone(outcome.type === 'nothingNew' ? okReply : replyToAdmin(outcome, node));
    },
  });
}

function saveNow({ connection, node }: CommandContext): null {
  const slot = new PendingReply(connection);
  save(node, (reply) => slot.settle(reply));
  return null;
}

function saveSoon(text: string) {
  return ({ node }: CommandContext, args: readonly string[]): Reply => {
    if (args.length > 0 && args.join(' ').toLowerCase() !== 'schedule') return syntaxErrorReply;
    save(node, () => {});
    return { type: 'simple', text };
  };
}

const noShutdown = errorReply(
  'ERR a client cannot stop a node; use leto-cluster kill or down, or end the process of leto',
);
const moveAdvice = 'to move data from or to Redis, use leto-cluster import or leto-cluster export';
const noReplicaOf = errorReply(
  `ERR a node follows the leader by itself; use FAILOVER to choose another leader, and leto-cluster add for another node; ${moveAdvice}`,
);
const noModules = errorReply('ERR modules are not supported');

/** Rejects commands that need Redis's RDB format. The error says "unknown command" because tools match on that. */
export function refuseRdbCommand(name: string): Reply | null {
  if (!/^(dump|restore|restore-asking|migrate|sync|psync|replconf)$/i.test(name)) return null;
  return errorReply(`ERR unknown command '${name}'; ${moveAdvice}`);
}

/** Accepts only REPLICAOF NO ONE on the leader, where it changes nothing. */
function runReplicaOf({ node }: CommandContext, [host = '', port = '']: readonly string[]): Reply {
  const isLeader = node.replica.raftState.role === 'leader';
  return isLeader && /^no one$/i.test(`${host} ${port}`) ? okReply : noReplicaOf;
}

const admin = { group: 'server', categories: ['admin'] } as const;

export const operatorCommands: readonly ServerCommand[] = [
  {
    ...admin,
    name: 'save',
    since: '1.0.0',
    arity: 1,
    summary: 'Writes a snapshot on this node, and replies when it is on disk.',
    readsState: () => true,
    run: saveNow,
  },
  {
    ...admin,
    name: 'bgsave',
    since: '1.0.0',
    arity: -1,
    summary: 'Starts a snapshot on this node, and replies immediately.',
    readsState: () => true,
    inTransaction: 'queued',
    run: saveSoon('Background saving started'),
  },
  {
    ...admin,
    name: 'bgrewriteaof',
    since: '1.0.0',
    arity: 1,
    summary: 'Starts a snapshot like BGSAVE. The snapshot lets the node shorten its log.',
    inTransaction: 'queued',
    run: saveSoon('Background append only file rewriting started'),
  },
  {
    ...admin,
    name: 'lastsave',
    since: '1.0.0',
    arity: 1,
    summary: 'Returns the Unix time at which this node last saved a snapshot.',
    categories: ['fast', 'admin'],
    inTransaction: 'queued',
    run: ({ node }) => integerReply(Math.floor(node.lastSave.atMs / 1000)),
  },
  {
    ...admin,
    name: 'shutdown',
    since: '1.0.0',
    arity: -1,
    summary: 'Always refused: a client cannot stop a node.',
    run: () => noShutdown,
  },
  {
    ...admin,
    name: 'replicaof',
    since: '5.0.0',
    arity: 3,
    summary:
      'Refused, because Raft chooses the leader. Only the leader accepts NO ONE, which changes nothing.',
    run: runReplicaOf,
  },
  {
    ...admin,
    name: 'slaveof',
    since: '1.0.0',
    arity: 3,
    summary: 'Another name for REPLICAOF.',
    run: runReplicaOf,
  },
  {
    name: 'module',
    group: 'server',
    since: '4.0.0',
    arity: -2,
    summary: 'Reports that no modules are loaded. None can be.',
    ...withSubcommands('module', {
      list: {
        categories: ['admin'],
        help: ['', 'Returns an empty list, because modules are not supported.'],
        run: () => arrayReply([]),
      },
      load: {
        categories: ['admin'],
        argCount: { min: 1, max: Number.POSITIVE_INFINITY },
        isRefused: true,
        help: ['<path> [<arg> ...]', 'Always refused: modules are not supported.'],
        run: () => noModules,
      },
      unload: {
        categories: ['admin'],
        argCount: 1,
        isRefused: true,
        help: ['<name>', 'Always refused: modules are not supported.'],
        run: () => noModules,
      },
    }),
  },
];
