/** Chooses the next message or timer when the lab's clock is running. */

import { nameOfMessage } from './network.ts';
import type { LabMoment, WaitingMessage } from './state.ts';
import type { PlainStep } from './steps.ts';

/** The time that a message takes on a healthy link. */
export const labLatencyMs = 5;

interface DueStep {
  readonly atMs: number;
  readonly step: PlainStep;
}

/**
 * Returns the earliest message or timer, or null if there is none. A message wins a tie with a timer. A message is
 * dropped if `latencyOf` returns null for it, or if its receiver is dead.
 */
export function nextDueStep(
  { nodes, messages }: LabMoment,
  latencyOf: (message: WaitingMessage) => number | null = () => labLatencyMs,
): DueStep | null {
  let first: WaitingMessage | null = null;
  let firstAtMs = Number.POSITIVE_INFINITY;
  for (const message of messages) {
    const atMs = message.sentAtMs + (latencyOf(message) ?? 0);
    if (atMs < firstAtMs) [first, firstAtMs] = [message, atMs];
  }
  let timer: DueStep | null = null;
  for (const { id, role, timerDueMs } of nodes) {
    if (timerDueMs === null || timerDueMs >= (timer?.atMs ?? firstAtMs)) continue;
    timer = {
      atMs: timerDueMs,
      step: { type: role === 'leader' ? 'heartbeat' : 'timeout', node: id },
    };
  }
  if (timer || !first) return timer;
  const { dest } = first;
  const arrives = latencyOf(first) !== null && nodes.some((n) => n.id === dest && n.isRunning);
  const step = { type: arrives ? 'deliver' : 'drop', ...nameOfMessage(messages, first) } as const;
  return { atMs: firstAtMs, step };
}
