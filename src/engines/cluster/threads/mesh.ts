/**
 * Connects the nodes: gives each pair a MessageChannel, or with TCP tells each node the addresses
 * of the others. The sending node applies link faults.
 */

import { MessageChannel } from 'node:worker_threads';
import type { NodeView } from '../../../core/control/index.ts';
import type { Board } from '../watch/board.ts';
import type { NodeHandle } from './node-handle.ts';

/** Gives a starting node a new channel to each live peer, because its old channels closed when it died. */
export function linkByChannels(node: NodeHandle, nodes: Iterable<NodeHandle>): void {
  for (const peer of nodes) {
    if (peer === node || !peer.isAlive) continue;
    const { port1, port2 } = new MessageChannel();
    node.post({ type: 'link', peer: peer.id, port: port1 });
    peer.post({ type: 'link', peer: node.id, port: port2 });
  }
}

/** Tells a newly started node the addresses of its peers, and tells each peer the node's addresses. */
export function shareAddresses(node: NodeHandle, nodes: Iterable<NodeHandle>, board: Board): void {
  for (const peer of nodes) {
    if (peer === node) continue;
    sendAddress(board.node(peer.id), node);
    sendAddress(board.node(node.id), peer);
  }
}

function sendAddress(node: NodeView | undefined, to: NodeHandle): void {
  if (!node) return;
  const { id: peer, host, respPort, raftPort, httpPort } = node;
  const address = (port: number | null) => (port === null ? null : { host, port });
  const resp = address(respPort);
  if (!resp) return;
  to.post({ type: 'peerAddress', peer, resp, raft: address(raftPort), http: address(httpPort) });
}
