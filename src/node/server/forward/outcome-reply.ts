/**
 * The RESP reply to each outcome of a command. http-answer.ts does the same for HTTP, and
 * admin-reply.ts for admin commands.
 */

import { errorReply, type Reply, unreachable } from '../../../core/base/index.ts';
import type { NodeId } from '../../../core/raft/index.ts';
import { failureText, type Outcome } from '../../../core/replica/index.ts';
import { notLeaderReply, type Redirection } from './redirection.ts';

export function replyTo(outcome: Outcome, redirect: (leader: NodeId | null) => Redirection): Reply {
  switch (outcome.type) {
    case 'notLeader':
      return notLeaderReply(redirect(outcome.leader));
    case 'uncertain':
    case 'overloaded':
    case 'outOfMemory':
      return errorReply(failureText(outcome));
    case 'simple':
    case 'error':
    case 'integer':
    case 'bulk':
    case 'null':
    case 'array':
    case 'map':
      return outcome;
    default:
      return unreachable(outcome);
  }
}
