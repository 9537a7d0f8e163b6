/** Errors for time controls that the user cannot use right now, such as single-stepping a running cluster. */

import { badOption, LetoError } from '../../base/index.js';
import type { NodeId } from '../../raft/index.js';
import { commandLineFor } from '../verbs/write-verb.js';
import type { ClusterView } from '../view/view.js';

/** @throws {LetoError} LETO_NODE_STATE while time is running */
export function checkTimeStopped({ speed, cluster }: ClusterView): void {
  if (speed === 0) return;
  const stop = commandLineFor(cluster, 'speed 0');
  const message = `time is running, so there is nothing to step; stop it first: ${stop}`;
  throw new LetoError('LETO_NODE_STATE', message);
}

/** Returns the error for forcing an election timeout on a node that is the leader or is not running. */
export function noTimeoutError(id: NodeId, isLeader: boolean): LetoError {
  const why = isLeader ? 'leads: only others wait for a leader' : 'does not run; start it first';
  return new LetoError('LETO_NODE_STATE', `${id} ${why}`);
}

export function notHeldError(event: string): LetoError {
  const message = `nothing called ${event} is held; name a held message by its number, or a running node`;
  return new LetoError('LETO_NODE_STATE', message);
}

export function timerError(type: string): LetoError {
  return badOption(`a timer cannot ${type}; name a message by its number`);
}

export function nothingHeldError(): LetoError {
  const message = 'no node is running, so there is nothing to step; restart or resume one';
  return new LetoError('LETO_NODE_STATE', message);
}
