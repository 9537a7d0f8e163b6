/**
 * The transport between nodes in the same process: one MessagePort to each peer. The supervisor
 * creates the ports, and new ones whenever a node restarts. For separate processes see
 * tcp-transport.ts.
 *
 * Encoded messages travel between threads as latin1 strings, because buffers and objects are slower to send. Node
 * allocates memory outside the heap for each buffer, and rebuilds each object field by field. Shared memory is no
 * faster than strings, and busy-waiting on shared memory is slower when nodes share cores.
 */

import type { MessagePort } from 'node:worker_threads';
import type { ByteString } from '../../core/base/index.ts';
import type { NodeId } from '../../core/raft/index.ts';
import { ByteReader, ByteWriter } from '../codec/index.ts';
import type { PeerMessage } from './peer-message.ts';
import type { Transport, TransportHandlers } from './transport.ts';
import { encodeFrames, readMessages } from './wire.ts';

/** The most bytes queued for an unresponsive peer. Further messages are dropped, as on any network. */
const queueBytesMax = 128 * 1024 * 1024;
/** The memory overhead of each item queued on a MessagePort, in addition to its content. */
const frameOverheadBytes = 256;
/** A node acknowledges received bytes in batches of this size, so that the sender can bound its queue. */
const ackBytesMin = 1024 * 1024;

/**
 * A link to one peer. A MessagePort does not expose its queue length, so each end counts the bytes that it sends and
 * acknowledges the bytes that it receives.
 */
interface Link {
  readonly peer: NodeId;
  readonly port: MessagePort;
  unackedBytes: number;
  /** The size of the frames received and not yet acknowledged. */
  bytesToAck: number;
}

/** A batch of encoded peer messages, an acknowledgement with the number of bytes received, or a link's first message. */
type PortMessage = ByteString | number | { readonly tokenHash: string };

interface PortHandlers extends TransportHandlers {
  /** Called with the hash of the token with which the peer logs in to the client port. */
  onPeerConnected?(peer: NodeId, tokenHash: string): void;
}

export class PortTransport implements Transport {
  readonly #id: NodeId;
  readonly #handlers: PortHandlers;
  readonly #links = new Map<NodeId, Link>();
  readonly #writer = new ByteWriter();

  constructor(id: NodeId, handlers: PortHandlers) {
    this.#id = id;
    this.#handlers = handlers;
  }

  /** Connects a peer through `port`, closing any port left from before the peer restarted. */
  link(peer: NodeId, port: MessagePort, tokenHash?: string): void {
    this.#links.get(peer)?.port.close();
    const link: Link = { peer, port, unackedBytes: 0, bytesToAck: 0 };
    this.#links.set(peer, link);
    if (tokenHash) port.postMessage({ tokenHash });
    port.on('message', (message: PortMessage) => {
      if (typeof message === 'string') this.#receiveFrame(link, message);
      else if (typeof message === 'number') link.unackedBytes -= message;
      else this.#handlers.onPeerConnected?.(peer, message.tokenHash);
    });
    port.on('close', () => {
      if (this.#links.get(peer) !== link) return;
      this.#links.delete(peer);
      this.#handlers.onPeerLost(peer);
    });
  }

  send(messages: readonly PeerMessage[]): void {
    for (const link of this.#links.values()) {
      if (link.unackedBytes > queueBytesMax) continue;
      for (const frame of encodeFrames(this.#writer, messages, link.peer)) sendFrame(link, frame);
    }
  }

  async close(): Promise<void> {
    const links = [...this.#links.values()];
    this.#links.clear();
    for (const { port } of links) port.close();
  }

  #receiveFrame(link: Link, frame: ByteString): void {
    link.bytesToAck += costOf(frame);
    if (link.bytesToAck >= ackBytesMin) {
      link.port.postMessage(link.bytesToAck);
      link.bytesToAck = 0;
    }
    for (const message of readMessages(new ByteReader(frame), link.peer, this.#id)) {
      this.#handlers.onMessage(message);
    }
  }
}

function sendFrame(link: Link, frame: ByteString): void {
  link.unackedBytes += costOf(frame);
  link.port.postMessage(frame);
}

function costOf(frame: ByteString): number {
  return frame.length + frameOverheadBytes;
}
