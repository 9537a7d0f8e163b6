/** The errors with which every engine refuses a user action, worded in terms of the verb that the user typed. */

import { badOption, joinNames, LetoError } from '../../base/index.ts';
import type { AdminCommand, AdminOutcome, NodeId } from '../../raft/index.ts';
import type { NodeIntent } from '../intents/intents.ts';
import { shownWord } from '../values/shown-words.ts';
import { commandLineFor } from '../verbs/write-verb.ts';
import { inEngineWords } from '../view/support.ts';
import type { ClusterView, NodeState } from '../view/view.ts';

/** A node's state, as far as kill, restart and pause are concerned. A starting node counts as `running`. */
export type RunState = 'running' | 'paused' | 'dead';

type Complaints = { readonly [S in NodeState]?: string };

const complaints: { readonly [T in NodeIntent['type']]: Complaints } = {
  kill: { dead: 'is already dead' },
  stop: { dead: 'is already dead' },
  restart: { paused: 'is paused; resume it, or kill it first', running: 'is already running' },
  pause: { dead: 'is dead; restart it', paused: 'is already paused' },
  resume: { dead: 'is not paused', running: 'is not paused' },
};

export function runStateError(
  type: NodeIntent['type'],
  id: NodeId,
  state: NodeState,
): LetoError | null {
  const complaint = complaints[type][state];
  return complaint === undefined ? null : stateError(`${id} ${complaint}`);
}

/** Returns the error for a subcommand that needs a leader when there is none. It says why, and how to get one. */
export function noLeaderError(view: ClusterView): LetoError {
  const idsIn = (wanted: NodeState) =>
    view.nodes.filter(({ state }) => state === wanted).map(({ id }) => id);
  const [down, paused] = [idsIn('dead'), idsIn('paused')];
  const reasons = [
    ...(down.length > 0 ? [`${listed(down)} down; restart ${oneOf(down)}`] : []),
    ...(paused.length > 0 ? [`${listed(paused)} paused; resume ${oneOf(paused)}`] : []),
    ...(view.speed === 0
      ? [`time is stopped; let it run: ${commandLineFor(view.cluster, 'speed 1')}`]
      : []),
  ];
  if (reasons.length === 0) reasons.push(otherReason(view));
  return stateError(`${inEngineWords(view, 'no leader')}: ${reasons.join(', and ')}`);
}

function otherReason({ cluster, links }: ClusterView): string {
  return links.length > 0
    ? `links have faults; clear them: ${commandLineFor(cluster, 'heal')}`
    : 'the nodes have elected none yet; try again';
}

/** Returns `n2 is` or `n2 and n3 are`. */
function listed(ids: readonly string[]): string {
  return `${joinNames(ids)} ${ids.length === 1 ? 'is' : 'are'}`;
}

function oneOf(ids: readonly string[]): string {
  return ids.length === 1 ? 'it' : 'one';
}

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

const adminRefusals = {
  notMember: 'that node is not a voter of the cluster',
  lastVoter: 'it is the last voter; stop the cluster instead',
  addressTaken: 'another member has that address',
  tooManyMembers: 'the cluster has as many members as it may have; remove one first',
  diskFailed: 'the disk is full or failing; free some space and try again',
  busy: 'too many admin commands are in progress; try again',
} as const;

/**
 * Returns the error for an admin command that was refused, failed or timed out.
 * @param promotesLater True when the engine finishes by itself an `add` that has left a learner.
 */
export function adminError(
  { type }: AdminCommand,
  outcome: AdminOutcome,
  { promotesLater = false } = {},
): LetoError {
  if (outcome.type === 'refused') {
    const { reason, silent = [], lagging = [], learner } = outcome;
    if (learner) {
      const next = promotesLater
        ? 'it will be promoted once they recover, unless you remove it'
        : 'promote it once they recover, or remove it';
      const why = noQuorumCause(silent, lagging);
      return stateError(`${learner} was added, but only as a learner: ${why}; ${next}`);
    }
    const why = reason === 'noQuorum' ? noQuorumText(silent, lagging) : adminRefusals[reason];
    return stateError(`can't ${verbs[type]}: ${why}`);
  }
  if (outcome.type === 'failed') {
    return stateError('the target did not take over in time; it may be slow or cut off: try again');
  }
  return new LetoError(
    'LETO_TIMED_OUT',
    `${verbs[type]} did not finish in time; it may still happen`,
  );
}

function noQuorumText(silent: readonly NodeId[], lagging: readonly NodeId[]): string {
  const remedy =
    lagging.length === 0 ? `bring ${oneOf(silent)} back` : 'check the disks, try again later';
  return `${noQuorumCause(silent, lagging)}; ${remedy}, or use --force`;
}

function noQuorumCause(silent: readonly NodeId[], lagging: readonly NodeId[]): string {
  const noAnswer = silent.length > 0 ? [`${listed(silent)} not answering`] : [];
  if (lagging.length === 0) return `${noAnswer}, so the reachable voters would be no majority`;
  const causes = [...noAnswer, `${listed(lagging)} behind or not completing writes`].join(' and ');
  return `${causes}, so the healthy voters would be no majority`;
}

/** @throws {LetoError} LETO_NODE_STATE while time is running */
export function checkTimeStopped({ speed, cluster }: ClusterView): void {
  if (speed === 0) return;
  const stop = commandLineFor(cluster, 'speed 0');
  const message = `time is running, so there is nothing to step; stop it first: ${stop}`;
  throw stateError(message);
}

/** Returns the error for forcing an election timeout on a node that is the leader or is not running. */
export function noTimeoutError(id: NodeId, isLeader: boolean): LetoError {
  const why = isLeader ? 'leads: only others wait for a leader' : 'does not run; start it first';
  return stateError(`${id} ${why}`);
}

export function notHeldError(event: string): LetoError {
  const message = `nothing called ${shownWord(event)} is held; name a held message by its number, or a running node`;
  return stateError(message);
}

export function timerError(type: string): LetoError {
  return badOption(`a timer cannot ${type}; name a message by its number`);
}

export function nothingHeldError(): LetoError {
  return stateError('no node is running, so there is nothing to step; restart or resume one');
}

/** Returns the error for a request that the present state of a node or of the cluster does not allow. */
export function stateError(message: string): LetoError {
  return new LetoError('LETO_NODE_STATE', message);
}
