/**
 * Holds back a node whose data has an older format. Opening that data converts it, and the version that wrote it
 * cannot read it afterwards. If the other members then refused this version, the node could run with neither. So the
 * data stays as it is until enough members have shown that they work with this node.
 */

import { once } from 'node:events';
import { type Address, type NodeSettings, parseAddress } from '../../core/control/index.js';
import { beforeLog, type NodeId, noTerm } from '../../core/raft/index.js';
import { formatVersion, readIdentity, verifyFolder } from '../storage/index.js';
import { TcpTransport } from '../transport/index.js';
import { noClientPorts, toTcpOptions } from './tcp-options.js';

interface WaitOptions {
  readonly signal: AbortSignal;
  /** Called with a sentence that says what the node waits for, or why a peer cannot be reached. */
  readonly notice: (text: string) => void;
}

/**
 * Resolves when the node may open its data: immediately if that converts nothing, and otherwise once this node and
 * those that have connected to it are a majority of the voters. A peer's hello is accepted only when both nodes
 * agree on the protocol, the cluster and the secret. A message from a leader is proof too, because a majority has
 * elected it; the voters may have changed since this node last ran.
 * @throws {LetoError} as `verifyFolder` and `listen` do
 * @throws the reason of `signal` when that is aborted
 */
export async function untilConversionIsSafe(
  settings: NodeSettings,
  { signal, notice }: WaitOptions,
): Promise<void> {
  const { id, dataDir } = settings;
  const identity = await readIdentity(dataDir);
  // The data of another node is refused before anything is converted.
  if (identity?.nodeId !== id || identity.formatVersion === formatVersion) return;
  const { configuration, hardState, lastIndex } = await verifyFolder(dataDir);
  const missing = new Set(configuration.voters.filter((voter) => voter !== id));
  const hasMajority = () => missing.size === 0 || 2 * missing.size < configuration.voters.length;
  if (hasMajority()) return;
  notice(waitingText(settings, [...missing]));

  const accepted = new AbortController();
  const isBlank = hardState.currentTerm === noTerm && lastIndex === beforeLog;
  const claim = () => ({ isBlank, isAwaitingClaim: false });
  const tcp = await TcpTransport.listen(toTcpOptions(settings, noClientPorts, claim), {
    onMessage: ({ type }) => {
      if (type === 'AppendEntries' || type === 'InstallSnapshot') accepted.abort();
    },
    onPeerLost: () => {},
    onPeerUnreachable: (reason) => notice(`${id} ${reason}`),
    onPeerConnected: (peer, { raft }) => {
      // The peer may have moved, and may wait for this node's hello.
      if (missing.delete(peer)) tcp.link(peer, raft);
      if (hasMajority()) accepted.abort();
    },
  });
  try {
    for (const [peer, address] of addressesOf(missing, configuration.addresses))
      tcp.link(peer, address);
    const ended = AbortSignal.any([signal, accepted.signal]);
    if (!ended.aborted) await once(ended, 'abort');
    signal.throwIfAborted();
  } finally {
    await tcp.close();
  }
}

function* addressesOf(
  peers: Iterable<NodeId>,
  addresses: Readonly<Record<string, string>> = {},
): Generator<[NodeId, Address]> {
  for (const peer of peers) {
    const address = parseAddress(addresses[peer] ?? '');
    if (address) yield [peer, address];
  }
}

function waitingText({ id, dataDir }: NodeSettings, others: readonly NodeId[]): string {
  return (
    `${id} has data of an older version in ${dataDir}, and converts it only when a majority of the ` +
    `cluster runs this version: stop the others (${others.join(', ')}) and start them with this ` +
    'version, or stop this node and start it with the old one'
  );
}
