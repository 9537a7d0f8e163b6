/**
 * Keeps the member addresses in the Raft configuration up to date. The leader commits any new address that a node
 * reports; otherwise nodes that change address one after another could no longer find each other.
 * node/runtime/member-links.ts decides which addresses a node dials.
 */

import {
  type AddressesById,
  type Configuration,
  isMember,
  type NodeId,
  type Raft,
  sharesAddress,
} from '../raft/index.ts';

/** Tracks the address that each node says it listens on, and proposes a configuration entry when one changes. */
export class MemberAddresses {
  readonly #raft: Raft;
  /** The address announced by each connected peer, and by this node. */
  readonly #announced = new Map<NodeId, string>();

  constructor(raft: Raft) {
    this.#raft = raft;
  }

  /** Records a node's address. Pass null when it disconnects, because it may come back at another address. */
  announce(node: NodeId, address: string | null): void {
    if (address === null) this.#announced.delete(node);
    else this.#announced.set(node, address);
  }

  /**
   * Proposes a configuration entry if members report new addresses. Does nothing in an in-process cluster, whose
   * configuration has no addresses.
   * @returns True if it must be called again in the next turn, because the proposal may have been refused.
   */
  proceed(): boolean {
    const { leadership, configuration } = this.#raft.state;
    const { addresses } = configuration;
    if (!leadership || !addresses) return false;
    const moved = this.#movedMembers(configuration, addresses);
    if (moved.length > 0) this.#raft.proposeAddresses(Object.fromEntries(moved));
    return moved.length > 0;
  }

  /**
   * Returns the members whose address has changed. Two members may swap addresses, but a claim to an address that
   * another member still holds is ignored.
   */
  #movedMembers(configuration: Configuration, addresses: AddressesById): [NodeId, string][] {
    let moved = [...this.#announced].filter(
      ([id, address]) => isMember(configuration, id) && addresses[id] !== address,
    );
    while (moved.length > 0) {
      const next = { ...addresses, ...Object.fromEntries(moved) };
      const possible = moved.filter(([id]) => !sharesAddress(next, id));
      if (possible.length === moved.length) return moved;
      moved = possible;
    }
    return moved;
  }
}
