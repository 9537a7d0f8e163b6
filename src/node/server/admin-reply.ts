/** Submits admin commands (membership changes, leadership transfer, snapshot) and turns outcomes into replies. */

import { errorReply, okReply, type Reply, unreachable } from '../../core/base/index.ts';
import { nothingNewText } from '../../core/control/index.ts';
import type { AdminCommand, AdminOutcome, AdminRefusal, NodeId } from '../../core/raft/index.ts';
import type { Connection } from './client/connection.ts';
import { PendingReply } from './client/pending-command.ts';
import { leaderWithAddress } from './forward/known-leader.ts';
import { notLeaderReply } from './forward/redirection.ts';
import type { NodeContext } from './node-context.ts';

const refusals = {
  notMember: errorReply('ERR no such voter in this cluster; see RAFT STATUS'),
  lastVoter: errorReply('ERR the last voter cannot leave; stop the cluster instead'),
  addressTaken: errorReply(
    'ERR another member has that Raft address; give each node its own, and see RAFT STATUS',
  ),
  tooManyMembers: errorReply(
    'ERR the cluster has as many members as it may have; remove one first',
  ),
  diskFailed: errorReply('ERR the disk is full or failing; free some space and try again'),
  busy: errorReply('BUSY too many admin commands are in progress; try again'),
} as const satisfies Readonly<Record<Exclude<AdminRefusal, 'noQuorum'>, Reply>>;

/** Submits an admin command and reserves its place in the client's reply queue. Returns null, meaning "reply later". */
export function submitAdminCommand(
  connection: Connection,
  node: NodeContext,
  command: AdminCommand,
): null {
  const slot = new PendingReply(connection);
  node.admin({ command, settle: (outcome) => slot.settle(replyToAdmin(outcome, node)) });
  return null;
}

export function replyToAdmin(outcome: AdminOutcome, { addresses }: NodeContext): Reply {
  switch (outcome.type) {
    case 'done':
      return okReply;
    case 'nothingNew':
      return errorReply(nothingNewText);
    case 'notLeader': {
      const leader = leaderWithAddress(outcome.leader, addresses);
      return notLeaderReply({ follower: 'error', leader, key: null });
    }
    case 'failed':
      return errorReply(
        'ERR the target did not take over in time; its log may be behind; try again',
      );
    case 'timedOut':
      return errorReply('UNCERTAIN the command timed out: it may or may not happen');
    case 'refused':
      if (outcome.reason !== 'noQuorum') return refusals[outcome.reason];
      return noQuorumReply(outcome.silent ?? [], outcome.lagging ?? [], outcome.learner);
    default:
      return unreachable(outcome);
  }
}

function noQuorumReply(
  silent: readonly NodeId[],
  lagging: readonly NodeId[],
  learner?: NodeId,
): Reply {
  const causes = [
    ...(silent.length > 0 ? [`no answer from ${silent.join(', ')}`] : []),
    ...(lagging.length > 0 ? [`a slow disk or a backlog on ${lagging.join(', ')}`] : []),
  ];
  const voters = lagging.length > 0 ? 'healthy voters' : 'reachable voters';
  const left = learner ? `, and ${learner} is only a learner` : '';
  return errorReply(
    `NOQUORUM ${causes.join(' and ')}, so the ${voters} would be no majority${left}; try again later, or add FORCE`,
  );
}
