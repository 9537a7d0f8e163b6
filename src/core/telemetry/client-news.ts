/** Samples a node's client requests and stored keys for display. */

import type { ClientSide } from '../control/index.js';
import type { Replica } from '../replica/index.js';
import { ClientRequests } from './client-requests.js';
import { StoreSampler } from './store-sampler.js';

export class ClientNews {
  readonly requests: ClientRequests;
  readonly #replica: Replica;
  readonly #sampler: StoreSampler;

  /** `takeOrder` returns the next cluster-wide sequence number, used to sort the requests of different nodes. */
  constructor(replica: Replica, takeOrder: () => number, hideValues: boolean) {
    this.#replica = replica;
    this.requests = new ClientRequests(takeOrder, hideValues);
    this.#sampler = new StoreSampler(hideValues);
  }

  /** Samples the node's client requests and keys. Returns null if neither has changed since the last call. */
  take(): ClientSide | null {
    const requests = this.requests.takeSample();
    const store = this.#sampler.takeSample(this.#replica);
    if (!requests && !store) return null;
    return { ...(requests && { requests }), ...(store && { store }) };
  }
}
