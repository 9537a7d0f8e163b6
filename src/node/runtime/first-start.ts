/**
 * The first start of a member of a static cluster, the only time that an empty data folder is legitimate. A voter that
 * lost its data could vote twice in a term (dissertation 3.8), and cannot detect the loss itself. But any peer that
 * relied on its vote or its log has a term. So an empty member starts only after every peer has told this process that
 * it is blank: it has neither a term nor a log.
 */

import { LetoError } from '../../core/base/index.js';
import { type Address, formatAddress, type NodeSettings } from '../../core/control/index.js';
import type { NodeId } from '../../core/raft/index.js';
import { type AdvertisedAddresses, type HistoryClaim, TcpTransport } from '../transport/index.js';
import { noClientPorts, toTcpOptions } from './tcp-options.js';

type MemberAddresses = ReadonlyMap<NodeId, Address>;

interface WaitOptions {
  readonly signal: AbortSignal;
  readonly onPeerUnreachable: (reason: string) => void;
}

/**
 * Resolves when every peer has reported having no term and no log, and has confirmed hearing the same from this node.
 * The confirmation is needed because a node gets a term soon after it starts, which would make this check fail on any
 * member that had not heard from it yet.
 *
 * It cannot detect that all members lost their data at once, or that a folder is an older copy.
 *
 * @throws {LetoError} LETO_NODE_STATE when a peer has a term or a log, or as `listen` does
 * @throws the reason of `signal` when that is aborted
 */
export async function untilAllAreBlank(
  settings: NodeSettings,
  members: MemberAddresses,
  { signal, onPeerUnreachable }: WaitOptions,
): Promise<void> {
  signal.throwIfAborted();
  const rendezvous = new Rendezvous(settings, members, onPeerUnreachable);
  const stop = () => rendezvous.fail(signal.reason);
  signal.addEventListener('abort', stop);
  try {
    await rendezvous.run();
  } finally {
    signal.removeEventListener('abort', stop);
  }
}

class Rendezvous {
  readonly #settings: NodeSettings;
  readonly #peers: Map<NodeId, Address>;
  readonly #onPeerUnreachable: WaitOptions['onPeerUnreachable'];
  /** The peers that have reported having no term and no log. */
  readonly #blankPeers = new Set<NodeId>();
  /** The peers that have no term or log, and have acknowledged that this node has none either. */
  readonly #confirmedPeers = new Set<NodeId>();
  readonly #finished: Promise<void>;
  #succeed: () => void = () => {};
  fail: (reason: unknown) => void = () => {};

  constructor(
    settings: NodeSettings,
    members: MemberAddresses,
    onPeerUnreachable: WaitOptions['onPeerUnreachable'],
  ) {
    this.#settings = settings;
    this.#onPeerUnreachable = onPeerUnreachable;
    this.#peers = new Map([...members].filter(([id]) => id !== settings.id));
    this.#finished = new Promise((resolve, reject) => {
      this.#succeed = resolve;
      this.fail = reject;
    });
    this.#finished.catch(() => {});
  }

  async run(): Promise<void> {
    if (this.#peers.size === 0) return;
    const claimTo = (peer: NodeId) => ({
      isBlank: true,
      isAwaitingClaim: !this.#blankPeers.has(peer),
    });
    const tcp = await TcpTransport.listen(toTcpOptions(this.#settings, noClientPorts, claimTo), {
      onMessage: () => {},
      onPeerLost: () => {},
      onPeerUnreachable: this.#onPeerUnreachable,
      onPeerConnected: (peer, addresses, claim) => this.#handleHello(tcp, peer, addresses, claim),
    });
    for (const [peer, address] of this.#peers) tcp.link(peer, address);
    try {
      await this.#finished;
    } finally {
      await tcp.close();
    }
  }

  #handleHello(
    tcp: TcpTransport,
    peer: NodeId,
    addresses: AdvertisedAddresses,
    claim: HistoryClaim,
  ): void {
    if (!this.#peers.has(peer)) return;
    if (!this.#blankPeers.has(peer)) {
      if (!claim.isBlank) {
        this.fail(hasHistoryError(this.#settings, peer, addresses));
        return;
      }
      this.#blankPeers.add(peer);
      tcp.reconnect(peer, addresses.raft);
    }
    if (!claim.isAwaitingClaim) this.#confirmedPeers.add(peer);
    if (this.#confirmedPeers.size === this.#peers.size) this.#succeed();
  }
}

function hasHistoryError(
  { id, dataDir }: NodeSettings,
  peer: NodeId,
  { resp }: AdvertisedAddresses,
): LetoError {
  const member = resp ? formatAddress(resp) : `the -listen address of ${peer}`;
  const message =
    `${dataDir} holds no data of ${id}, but ${peer} has run before; choose the -raftdir that ` +
    `holds the data, or, if it is lost, send LEAVE ${id} to ${member} and start this node again ` +
    `with -join ${member}`;
  return new LetoError('LETO_NODE_STATE', message);
}
