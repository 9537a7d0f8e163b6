/**
 * The first start of a member of a static cluster, the only time that an empty data folder is legitimate. A voter that
 * lost its data could vote twice in a term (dissertation 3.8), and cannot detect the loss itself. But any peer that
 * relied on its vote or its log has a term. So an empty member starts only after every peer has told this process that
 * it is blank: it has neither a term nor a log.
 *
 * A majority of empty members is not enough, because this node may have been wiped, and an absent member may hold the
 * only remaining copy of a write.
 */

import { once } from 'node:events';
import { LetoError } from '../../core/base/index.ts';
import { type Address, formatAddress, type NodeSettings } from '../../core/control/index.ts';
import type { NodeId } from '../../core/raft/index.ts';
import { type AdvertisedAddresses, TcpTransport } from '../transport/index.ts';
import { noClientPorts, toTcpOptions } from './tcp-options.ts';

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
  members: ReadonlyMap<NodeId, Address>,
  { signal, onPeerUnreachable }: WaitOptions,
): Promise<void> {
  signal.throwIfAborted();
  const peers = new Map([...members].filter(([id]) => id !== settings.id));
  if (peers.size === 0) return;
  const blankPeers = new Set<NodeId>();
  // The blank peers that have acknowledged that this node is blank too.
  const confirmedPeers = new Set<NodeId>();
  // Aborts with an error, or with 'confirmed' on success.
  const outcome = new AbortController();
  const ended = AbortSignal.any([signal, outcome.signal]);
  const claimTo = (peer: NodeId) => ({ isBlank: true, isAwaitingClaim: !blankPeers.has(peer) });
  const tcp = await TcpTransport.listen(toTcpOptions(settings, noClientPorts, claimTo), {
    onMessage: () => {},
    onPeerLost: () => {},
    onPeerUnreachable,
    onPeerConnected: (peer, addresses, claim) => {
      if (!peers.has(peer)) return;
      if (!blankPeers.has(peer)) {
        if (!claim.isBlank) return outcome.abort(hasHistoryError(settings, peer, addresses));
        blankPeers.add(peer);
        tcp.reconnect(peer, addresses.raft);
      }
      if (!claim.isAwaitingClaim) confirmedPeers.add(peer);
      if (confirmedPeers.size === peers.size) outcome.abort('confirmed');
    },
  });
  for (const [peer, address] of peers) tcp.link(peer, address);
  if (!ended.aborted) await once(ended, 'abort');
  await tcp.close();
  if (ended.reason !== 'confirmed') throw ended.reason;
}

function hasHistoryError(
  { id, dataDir }: NodeSettings,
  peer: NodeId,
  { resp }: AdvertisedAddresses,
): LetoError {
  const member = resp ? formatAddress(resp) : `the -listen address of ${peer}`;
  const message =
    `${dataDir} holds no data of ${id}, but ${peer} has run before; choose the -raftdir that ` +
    `holds the data, or, if it is lost, send LEAVE ${id} to ${member} ` +
    `and start this node again with -join ${member}`;
  return new LetoError('LETO_NODE_STATE', message);
}
