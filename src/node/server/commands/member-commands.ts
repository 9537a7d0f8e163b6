/**
 * JOIN and LEAVE, which any node accepts, and RAFT JOIN and RAFT LEAVE, which only the leader does.
 */

import { errorReply, type Reply } from '../../../core/base/index.js';
import {
  formatAddress,
  isValidName,
  isWildcard,
  parseAddress,
} from '../../../core/control/index.js';
import { type AdminCommand, nodeId } from '../../../core/raft/index.js';
import { replyToAdmin, submitAdminCommand } from '../admin-reply.js';
import { PendingReply } from '../client/pending-command.js';
import type { NodeContext } from '../node-context.js';
import type { Args, CommandContext, ServerCommand } from './server-command.js';

type Run = (context: CommandContext, args: Args) => Reply | null;

/** Returns the admin command of a request, or the error text of an invalid request. */
type ParseAdminCommand = (node: NodeContext, args: Args) => AdminCommand | string;

const invalidId = 'ERR a node id is 1 to 64 letters, digits, - and _';

/**
 * JOIN raftAddr id: adds a voter, or changes a member's address. In a cluster run by `leto-cluster`, only `leto-cluster
 * add` can add nodes, so there JOIN just promotes a learner, and does nothing for a voter.
 */
function joinCommand({ replica }: NodeContext, [text = '', id = '']: Args) {
  const { voters, learners, addresses } = replica.raftState.configuration;
  const address = parseAddress(text);
  if (!address) return 'ERR the Raft address must be host:port, or :port on this machine';
  if (isWildcard(address)) {
    return `ERR ${address.host} is no address at which peers reach a node; give one of its own`;
  }
  if (!isValidName(id)) return invalidId;
  if (voters.length > 0 && !addresses) {
    const member = [...voters, ...learners].find((known) => known === id);
    if (member) return { type: 'promote', id: member } as const;
    return 'ERR only the supervisor adds nodes to this cluster; use `leto-cluster add`';
  }
  return { type: 'addVoter', id: nodeId(id), address: formatAddress(address) } as const;
}

/** LEAVE id: removes a member. */
function leaveCommand(_node: NodeContext, [id = '']: Args) {
  if (!isValidName(id)) return invalidId;
  return { type: 'remove', id: nodeId(id) } as const;
}

/** Returns a handler for a membership command that any node accepts; a follower forwards it to the leader. */
function onAnyNode(name: string, parse: ParseAdminCommand): Run {
  return ({ connection, node }, args) => {
    const command = parse(node, args);
    if (typeof command === 'string') return errorReply(command);
    const slot = new PendingReply(connection);
    node.admin({
      command,
      settle: (outcome) => {
        if (outcome.type !== 'notLeader') slot.settle(replyToAdmin(outcome, node));
        else connection.routes.forwardAdmin(['raft', name, ...args], slot);
      },
    });
    return null;
  };
}

/** Returns a handler that only the leader accepts. It never forwards, which prevents forwarding loops. */
function onLeader(parse: ParseAdminCommand): Run {
  return ({ connection, node }, args) => {
    const command = parse(node, args);
    return typeof command === 'string'
      ? errorReply(command)
      : submitAdminCommand(connection, node, command);
  };
}

export const joinOnLeader = onLeader(joinCommand);
export const leaveOnLeader = onLeader(leaveCommand);

export const memberCommands: readonly ServerCommand[] = [
  {
    name: 'join',
    arity: 3,
    group: 'raft',
    summary: 'Adds a node to the cluster as a voter, once it has caught up.',
    usage: {
      args: 'raftAddr id',
      reply: '`OK` when the change is committed.',
      details:
        '`raftAddr` is `host:port`, or `:port` on this machine. For an existing member it changes the address. Any node ' +
        'accepts the command, and a follower forwards it to the leader. In a cluster started by `leto-cluster up` it ' +
        'only promotes a learner; add nodes there with `leto-cluster add`.',
    },
    categories: ['admin'],
    run: onAnyNode('join', joinCommand),
  },
  {
    name: 'leave',
    arity: 2,
    group: 'raft',
    summary: 'Removes a node from the cluster.',
    usage: {
      args: 'id',
      reply: '`OK` when the change is committed.',
      details:
        'Any node accepts the command, and a follower forwards it to the leader. The last voter cannot leave.',
    },
    categories: ['admin'],
    run: onAnyNode('leave', leaveCommand),
  },
];
