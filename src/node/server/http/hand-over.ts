/**
 * Waits while leadership changes hands. For that moment a leader refuses writes, and nobody can be
 * named as the next one; a client of HTTP would take that for a cluster without a leader.
 */

import { setTimeout } from 'node:timers/promises';
import type { RaftState } from '../../../core/raft/index.js';

/** Virtual time may be stopped, so the wait ends by real time. */
const waitMsMax = 1000;
const pollIntervalMs = 5;

/**
 * Resolves once the next leader is known, or there is no reason to expect one.
 * @param state That of a node which has led until now.
 */
export async function untilHandedOver(state: Readonly<RaftState>): Promise<void> {
  const endMs = performance.now() + waitMsMax;
  while (isHandingOver(state) && performance.now() < endMs) await setTimeout(pollIntervalMs);
}

/** True while the leader transfers (3.10), and then until it hears from the next one. */
function isHandingOver({ leadership, role, leaderId }: Readonly<RaftState>): boolean {
  return leadership ? leadership.transfer !== null : role === 'follower' && leaderId === null;
}
