/**
 * Counts the messages exchanged with each peer since the node started, so that one node's sent count can be compared
 * with another's received count.
 */

import type { MessageCounts } from '../../../core/control/index.js';
import type { Message, NodeId } from '../../../core/raft/index.js';
import { isOfRaft, type Transport } from '../../transport/index.js';

export class LinkCounts {
  readonly #sent = new Map<NodeId, number>();
  readonly #received = new Map<NodeId, number>();

  get sent(): MessageCounts {
    return this.#sent;
  }

  get received(): MessageCounts {
    return this.#received;
  }

  /** Returns `transport` wrapped so that every Raft message it is asked to send counts as sent. */
  counted(transport: Transport): Transport {
    return {
      send: (messages) => {
        for (const message of messages) if (isOfRaft(message)) increase(this.#sent, message.to);
        transport.send(messages);
      },
      close: () => transport.close(),
    };
  }

  countReceived({ from }: Message): void {
    increase(this.#received, from);
  }
}

function increase(counts: Map<NodeId, number>, peer: NodeId): void {
  counts.set(peer, (counts.get(peer) ?? 0) + 1);
}
