/** Lists the Raft lab's pending messages and timers, and turns user actions into steps of a test scenario. */

import { LetoError } from '../../../core/base/index.ts';
import {
  type ClusterView,
  type HeldEvent,
  nodeId,
  noTimeoutError,
  notHeldError,
  resolveNode,
  timerError,
} from '../../../core/control/index.ts';
import { nameOfMessage } from '../cluster/network.ts';
import { labLatencyMs } from '../cluster/schedule.ts';
import type { LabMoment, WaitingMessage } from '../cluster/state.ts';
import type { PlainStep } from '../cluster/steps.ts';
import { noteOfMessage } from './message-notes.ts';

/** The most pending messages and timers to list. It is generous, because the student picks the next from the list. */
const heldMax = 60;

/** Lists running nodes' pending messages and timers, earliest first. `latencyOf` returns null for a lost message. */
export function heldEventsOf(
  { nowMs, nodes, messages }: LabMoment,
  latencyOf: (message: WaitingMessage) => number | null = () => labLatencyMs,
): HeldEvent[] {
  const running = nodes.filter(({ isRunning }) => isRunning);
  const due: { readonly atMs: number; readonly event: HeldEvent }[] = [];
  for (const waiting of messages) {
    const { dest, number, sentAtMs } = waiting;
    const latencyMs = latencyOf(waiting);
    if (latencyMs === null || !running.some(({ id }) => id === dest)) continue;
    const message = noteOfMessage(waiting, false);
    const event = { type: 'message', node: nodeId(dest), number, message } as const;
    due.push({ atMs: sentAtMs + latencyMs, event });
  }
  for (const { id, timerDueMs: atMs } of running) {
    if (atMs === null) continue;
    const inMs = Math.ceil(Math.max(0, atMs - nowMs));
    due.push({ atMs, event: { type: 'timer', node: nodeId(id), inMs } });
  }
  const sorted = due.sort((a, b) => a.atMs - b.atMs);
  return sorted.slice(0, heldMax).map(({ event }) => event);
}

/**
 * Returns the step that fires a node's election timer.
 * @throws {LetoError} LETO_NO_SUCH_NODE, LETO_NODE_STATE
 */
export function timeoutStep(target: string, { nodes }: LabMoment, view: ClusterView): PlainStep {
  const id = resolveNode(view, target);
  const node = nodes.find((one) => one.id === id);
  const runs = view.nodes.some((one) => one.id === id && one.state === 'running');
  const leads = runs && node?.role === 'leader';
  if (!runs || leads) throw noTimeoutError(id, leads);
  if (node?.electionTimerMs !== null) return { type: 'timeout', node: id };
  throw new LetoError('LETO_NODE_STATE', `${id} has not set its election timer`);
}

/** Returns the step that runs or loses a pending message or timer. @throws {LetoError} */
export function heldStep(
  type: 'run' | 'lose',
  event: string,
  { nodes, messages }: LabMoment,
): PlainStep {
  const running = nodes.filter(({ isRunning }) => isRunning);
  const timed = running.find(({ id, timerDueMs }) => id === event && timerDueMs !== null);
  if (timed) {
    if (type !== 'run') throw timerError(type);
    return { type: timed.role === 'leader' ? 'heartbeat' : 'timeout', node: timed.id };
  }
  const message = messages.find(({ number }) => String(number) === event);
  if (!message || !running.some(({ id }) => id === message.dest)) throw notHeldError(event);
  return { type: type === 'run' ? 'deliver' : 'drop', ...nameOfMessage(messages, message) };
}
