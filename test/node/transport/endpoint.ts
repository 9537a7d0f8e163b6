/**
 * The handlers of a transport in a test: they record messages and lost peers, and can be waited
 * on.
 */

import type { Message, NodeId } from '../../../src/core/raft/index.ts';
import type { TransportHandlers } from '../../../src/node/transport/index.ts';
import { Changes } from './changes.ts';

/** A test node on the network, from one start until it stops. A restarted node gets a new Endpoint. */
export class Endpoint implements TransportHandlers {
  readonly id: NodeId;
  readonly messages: Message[] = [];
  readonly lost: NodeId[] = [];
  readonly #changes = new Changes();

  constructor(id: NodeId) {
    this.id = id;
  }

  onMessage(message: Message): void {
    this.messages.push(message);
    this.#changes.happened();
  }

  onPeerLost(peer: NodeId): void {
    this.lost.push(peer);
    this.#changes.happened();
  }

  async received(count: number): Promise<readonly Message[]> {
    await this.#changes.until(() => this.messages.length >= count);
    return this.messages;
  }

  /** Resolves when the last message received has this term. */
  async receivedTerm(term: number): Promise<void> {
    await this.#changes.until(() => this.messages.at(-1)?.term === term);
  }

  async lostPeers(count: number): Promise<void> {
    await this.#changes.until(() => this.lost.length >= count);
  }
}
