/** The moves that are available to a challenge's player in a given cluster state. */

import { nameOfMessage } from '../cluster/network.ts';
import type { LabMoment, LabNodeState, WaitingMessage } from '../cluster/state.ts';
import type { CalmStep, LabStep } from '../cluster/steps.ts';

/** Maps each player action, such as `kill`, to the simulation step that performs it, or to null if unavailable. */
type Moves<Name extends string> = Readonly<Record<Name, LabStep | null>>;

export const letTimeRun: CalmStep = { type: 'calm', goal: 'leader' };

/** Returns what a challenge's player can do to a node. Only a leader offers `write`, which sets x to a new value. */
export function nodeMoves(
  { calls }: LabMoment,
  { id: node, isRunning, role }: LabNodeState,
): Moves<'timer' | 'write' | 'kill' | 'restart'> {
  const leads = isRunning && role === 'leader';
  return {
    timer: isRunning ? { type: leads ? 'heartbeat' : 'timeout', node } : null,
    write: leads ? { type: 'set', node, key: 'x', value: `${calls.length + 1}` } : null,
    kill: isRunning ? { type: 'kill', node } : null,
    restart: { type: 'restart', node },
  };
}

export function messageMoves(
  { nodes, messages }: LabMoment,
  waiting: WaitingMessage,
): Moves<'deliver' | 'oneWay' | 'firstEntry' | 'drop'> {
  const { dest, body } = waiting;
  const name = nameOfMessage(messages, waiting);
  const arrives = nodes.some(({ id, isRunning }) => id === dest && isRunning);
  const isRequest = body.type === 'RequestVote' || body.type === 'AppendEntries';
  const hasSeveral = body.type === 'AppendEntries' && body.entries.length > 1;
  const deliver = { type: 'deliver', ...name, withReply: true } as const;
  return {
    deliver: arrives ? deliver : null,
    oneWay: arrives && isRequest ? { ...deliver, withReply: false } : null,
    firstEntry: arrives && hasSeveral ? { ...deliver, entriesMax: 1 } : null,
    drop: { type: 'drop', ...name },
  };
}
