/**
 * Connects the nodes: gives each pair a MessageChannel, or with TCP tells each node the addresses
 * of the others. The sending node applies link faults.
 */

import { MessageChannel } from 'node:worker_threads';
import type { NodeId, NodeView, TransportKind } from '../../../core/control/index.js';
import type { Board } from '../watch/board.js';
import type { NodeHandle } from './node-handle.js';

export class Mesh {
  readonly #board: Board;
  readonly #nodes: ReadonlyMap<NodeId, NodeHandle>;
  readonly #transport: TransportKind;

  constructor(board: Board, nodes: ReadonlyMap<NodeId, NodeHandle>, transport: TransportKind) {
    this.#board = board;
    this.#nodes = nodes;
    this.#transport = transport;
  }

  /**
   * Gives a starting node a new channel to each live peer, because its old channels closed when it died. Does nothing
   * with TCP, where nodes dial each other.
   */
  link(node: NodeHandle): void {
    if (this.#transport === 'tcp') return;
    for (const peer of this.#nodes.values()) {
      if (peer === node || !peer.isAlive) continue;
      const { port1, port2 } = new MessageChannel();
      node.post({ type: 'link', peer: peer.id, port: port1 });
      peer.post({ type: 'link', peer: node.id, port: port2 });
    }
  }

  /** Tells a newly started node the addresses of its peers, and tells each peer the node's addresses. */
  exchangeAddresses(node: NodeHandle): void {
    const own = this.#board.node(node.id);
    for (const peer of this.#nodes.values()) {
      if (peer === node) continue;
      sendAddress(this.#board.node(peer.id), node);
      sendAddress(own, peer);
    }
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
