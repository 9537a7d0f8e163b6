/**
 * The interface between a node and the network to its peers. port-transport.ts and
 * tcp-transport.ts implement it; faults.ts wraps it.
 */

import type { NodeId } from '../../core/raft/index.ts';
import type { PeerMessage } from './peer-message.ts';

/**
 * Carries messages to the peers. Like any network, it may lose, delay and reorder them, which Raft
 * tolerates, but it never forges or alters one. `send` never throws.
 */
export interface Transport {
  send(messages: readonly PeerMessage[]): void;
  close(): Promise<void>;
}

export interface TransportHandlers {
  onMessage(message: PeerMessage): void;
  /** Called when an open link has ended: the process of the peer died, or the connection broke. */
  onPeerLost(peer: NodeId): void;
}
