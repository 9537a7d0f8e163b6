/**
 * JOIN and LEAVE, which any node accepts, and RAFT JOIN and RAFT LEAVE, which only the leader does.
 */

import { errorReply } from '../../../core/base/index.ts';
import {
  formatAddress,
  isValidName,
  isWildcard,
  parseAddress,
} from '../../../core/control/index.ts';
import { type AdminCommand, nodeId } from '../../../core/raft/index.ts';
import { replyToAdmin } from '../admin-reply.ts';
import { PendingReply } from '../client/pending-command.ts';
import type { NodeContext } from '../node-context.ts';
import type { Args, ServerCommand } from './server-command.ts';

/** Returns the admin command of a request, or the error text of an invalid request. */
type ParseAdminCommand = (node: NodeContext, args: Args) => AdminCommand | string;

const changeReply =
  '`OK` when the change is committed. Without `FORCE`, the error `NOQUORUM` if no majority of the resulting voters could complete a write in time.';
const invalidId = 'ERR a node id is 1 to 64 letters, digits, - and _';

/**
 * JOIN raftAddr id: adds a voter, or changes a member's address. In a cluster run by `leto-cluster`, only `leto-cluster
 * add` can add nodes, so there JOIN just promotes a learner, and does nothing for a voter.
 */
function joinCommand({ replica }: NodeContext, [text = '', id = '', ...rest]: Args) {
  const { voters, learners, addresses } = replica.raftState.configuration;
  const address = parseAddress(text);
  if (!address) return 'ERR the Raft address must be host:port, or :port on this machine';
  if (isWildcard(address)) {
    return `ERR ${address.host} is no address at which peers reach a node; give one of its own`;
  }
  if (!isValidName(id)) return invalidId;
  if (voters.length > 0 && !addresses) {
    const member = [...voters, ...learners].find((known) => known === id);
    if (member) return withForce({ type: 'promote', id: member }, rest);
    return 'ERR only the supervisor adds nodes to this cluster; use `leto-cluster add`';
  }
  return withForce({ type: 'addVoter', id: nodeId(id), address: formatAddress(address) }, rest);
}

/** LEAVE id: removes a member. */
function leaveCommand(_node: NodeContext, [id = '', ...rest]: Args) {
  if (!isValidName(id)) return invalidId;
  return withForce({ type: 'remove', id: nodeId(id) }, rest);
}

function withForce(command: Extract<AdminCommand, { id: string }>, rest: Args) {
  if (rest.length === 0) return command;
  return rest.join(' ').toLowerCase() === 'force'
    ? { ...command, force: true }
    : 'ERR syntax error';
}

/**
 * Returns a handler for a membership command. A follower forwards it to the leader as RAFT `name`. That subcommand has
 * no `name` and is never forwarded, which prevents loops.
 */
function handlerOf(parse: ParseAdminCommand, name?: string): ServerCommand['run'] {
  return ({ connection, node }, args) => {
    const command = parse(node, args);
    if (typeof command === 'string') return errorReply(command);
    const slot = new PendingReply(connection);
    node.admin({
      command,
      settle: (outcome) => {
        if (outcome.type !== 'notLeader' || !name) slot.settle(replyToAdmin(outcome, node));
        else connection.routes.forwardAdmin(['raft', name, ...args], slot);
      },
    });
    return null;
  };
}

export const joinOnLeader = handlerOf(joinCommand);
export const leaveOnLeader = handlerOf(leaveCommand);

export const memberCommands: readonly ServerCommand[] = [
  {
    name: 'join',
    arity: -3,
    group: 'raft',
    summary: 'Adds a node to the cluster as a voter.',
    usage: {
      args: 'raftAddr id [FORCE]',
      reply: changeReply,
      details:
        '`raftAddr` is `host:port`, or `:port` on this machine. For an existing member it changes the address. Any node ' +
        'accepts the command, and a follower forwards it to the leader. In a cluster started by `leto-cluster up` it ' +
        'only promotes a learner; add nodes there with `leto-cluster add`.',
    },
    categories: ['admin'],
    run: handlerOf(joinCommand, 'join'),
  },
  {
    name: 'leave',
    arity: -2,
    group: 'raft',
    summary: 'Removes a member from the cluster.',
    usage: {
      args: 'id [FORCE]',
      reply: changeReply,
      details:
        'Any node accepts the command, and a follower forwards it to the leader. The last voter cannot leave.',
    },
    categories: ['admin'],
    run: handlerOf(leaveCommand, 'leave'),
  },
];
