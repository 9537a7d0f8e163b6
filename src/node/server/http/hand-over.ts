/** Delays an HTTP redirect until a leadership transfer has produced a new leader. */

import { setTimeout } from 'node:timers/promises';
import type { RaftState } from '../../../core/raft/index.ts';

/** The longest wait for a leadership transfer. It is in real time, because the user can stop the cluster's clock. */
const waitMsMax = 1000;
const pollIntervalMs = 5;

/**
 * Waits for a leadership transfer away from this node to finish. During one, writes are rejected and there is no leader
 * to redirect to, which an HTTP client would mistake for an outage.
 */
export async function untilHandedOver(state: Readonly<RaftState>): Promise<void> {
  const endMs = performance.now() + waitMsMax;
  while (isHandingOver(state) && performance.now() < endMs) await setTimeout(pollIntervalMs);
}

/** True during a leadership transfer (dissertation 3.10), and afterwards until this node hears from the new leader. */
function isHandingOver({ leadership, role, leaderId }: Readonly<RaftState>): boolean {
  return leadership ? leadership.transfer !== null : role === 'follower' && leaderId === null;
}
