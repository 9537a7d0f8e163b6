/** Builds the errors of admin commands, worded in terms of the CLI verb that the user typed. */

import { LetoError } from '../../base/index.js';
import type { AdminCommand, AdminOutcome } from '../../raft/index.js';

/** The real-time deadline of an admin command, including retries on successive leaders. */
export const adminMsMax = 60_000;

/** Returns the error of a command that no leader has carried out within `adminMsMax`. */
export function adminLateError({ type }: AdminCommand): LetoError {
  const seconds = adminMsMax / 1000;
  const message = `no leader carried out ${verbs[type]} within ${seconds} s; it may still happen`;
  return new LetoError('LETO_TIMED_OUT', message);
}

/** The CLI verb of each admin command. */
const verbs: { readonly [T in AdminCommand['type']]: string } = {
  snapshot: 'snapshot',
  transfer: 'transfer',
  addVoter: 'add',
  addLearner: 'add --learner',
  promote: 'promote',
  remove: 'remove',
};

const reasons = {
  notMember: 'that node is not a voter of the cluster',
  lastVoter: 'it is the last voter; stop the cluster instead',
  addressTaken: 'another member has that address',
  tooManyMembers: 'the cluster has as many members as it may have; remove one first',
  busy: 'too many admin commands are in progress; try again',
} as const;

/** Returns the error for an admin command that was refused, failed or timed out. */
export function adminError({ type }: AdminCommand, outcome: AdminOutcome): LetoError {
  if (outcome.type === 'refused') {
    return new LetoError('LETO_NODE_STATE', `can't ${verbs[type]}: ${reasons[outcome.reason]}`);
  }
  if (outcome.type === 'failed') {
    const message = 'the target did not take over in time; it may be slow or cut off: try again';
    return new LetoError('LETO_NODE_STATE', message);
  }
  return new LetoError(
    'LETO_TIMED_OUT',
    `${verbs[type]} did not finish in time; it may still happen`,
  );
}
