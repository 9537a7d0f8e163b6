/** What a node knows about the members of its cluster, and about which of them leads. */

import type { Address, NodeSettings } from '../../../core/control/index.ts';
import type { NodeId } from '../../../core/raft/index.ts';
import type { Replica } from '../../../core/replica/index.ts';
import type { MemberHealth } from './member-health.ts';

export interface MemberContext {
  readonly settings: NodeSettings;
  readonly replica: Replica;
  /** The addresses at which the members, including this node, serve clients. */
  readonly addresses: ReadonlyMap<NodeId, Address>;
  readonly health: MemberHealth;
}

interface KnownLeader {
  readonly id: NodeId;
  readonly address: Address;
}

/** Returns the current leader's id and client address, or null if this node lacks either. */
export function knownLeader({ replica, addresses }: MemberContext): KnownLeader | null {
  return leaderWithAddress(replica.raftState.leaderId, addresses);
}

export function leaderWithAddress(
  id: NodeId | null,
  addresses: MemberContext['addresses'],
): KnownLeader | null {
  const address = id === null ? undefined : addresses.get(id);
  return id === null || !address ? null : { id, address };
}
