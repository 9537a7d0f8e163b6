/**
 * Finds members whose addresses changed while this node was down. While the node knows no leader, it polls the -join
 * member, and every node whose client address it knows, for the members' addresses. src/node/runtime/member-links.ts
 * then decides which addresses to dial.
 */

import { setTimeout } from 'node:timers/promises';
import type { Address, NodeId } from '../../../core/control/index.js';
import { askForAddresses, type MemberEndpoint } from './join.js';

const askIntervalMs = 1000;

interface FindOptions {
  readonly clusterId: string;
  readonly signal: AbortSignal;
  hasLeader(): boolean;
  /** Returns the members to ask for addresses. Called before every poll, because the list may change. */
  endpoints(): readonly MemberEndpoint[];
  onFound(addresses: ReadonlyMap<NodeId, Address>): void;
}

/** Polls other members for their addresses whenever this node knows no leader, until `signal` aborts. */
export async function keepFindingMembers(options: FindOptions): Promise<void> {
  const { signal, hasLeader, endpoints } = options;
  while (!signal.aborted) {
    if (!hasLeader()) {
      await Promise.all(endpoints().map((endpoint) => askOnce(endpoint, options)));
    }
    await setTimeout(askIntervalMs, null, { signal }).catch(() => {});
  }
}

/** Asks one member for all members' addresses. Failures are ignored, because the next poll asks again. */
async function askOnce(endpoint: MemberEndpoint, options: FindOptions): Promise<void> {
  const { clusterId, signal, onFound } = options;
  const addresses = await askForAddresses(endpoint, clusterId, signal).catch(() => null);
  if (addresses && !signal.aborted) onFound(addresses);
}
