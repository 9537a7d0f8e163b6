/** The addresses at which nodes serve Redis clients, kept up to date while members change. */

import { type Address, isSupported } from '../../core/control/index.js';
import type { ClusterUnderTest } from './cluster-under-test.js';
import { addressesOf } from './until-ready.js';

/**
 * The client addresses of all members that have ever run, dead or alive. For Redis with Sentinel, only the latest
 * master is listed, as a Sentinel client would see it, because Redis replicas may be stale.
 */
export class RespAddresses {
  #all: readonly Address[] = [];

  get all(): readonly Address[] {
    return this.#all;
  }

  async refresh(cluster: ClusterUnderTest): Promise<void> {
    const { nodes, leader } = await cluster.status();
    const used = isSupported(cluster, 'raft') ? nodes : nodes.filter(({ id }) => id === leader);
    if (used.length === 0) return;
    this.#all = addressesOf({ nodes: used }).map(({ address }) => address);
  }
}
