/**
 * Delays the start of a node whose data has an older format. Opening the data converts it irreversibly. If the other
 * members then rejected this version, the node could run neither the new version nor the old one. The data is therefore
 * left untouched until enough members have proved compatible.
 */

import { once } from 'node:events';
import { type NodeSettings, parseAddress } from '../../core/control/index.ts';
import { beforeLog, type NodeId, noTerm } from '../../core/raft/index.ts';
import { formatVersion, readIdentity, verifyFolder } from '../storage/index.ts';
import { TcpTransport } from '../transport/index.ts';
import { noClientPorts, toTcpOptions } from './tcp-options.ts';

interface WaitOptions {
  readonly signal: AbortSignal;
  /** Called with a sentence that says what the node waits for, or why a peer cannot be reached. */
  readonly notice: (text: string) => void;
}

/**
 * Resolves when the node may open its data: immediately if no conversion is needed, otherwise once this node and its
 * connected peers form a majority of the voters. A connection proves that both ends agree on protocol, cluster and
 * secret. A message from a leader is also enough, because a majority elected it; this matters if the voters have
 * changed since this node last ran.
 * @throws {LetoError} as `verifyFolder` and `listen` do
 * @throws the reason of `signal` when that is aborted
 */
export async function untilConversionIsSafe(
  settings: NodeSettings,
  { signal, notice }: WaitOptions,
): Promise<void> {
  const { id, dataDir } = settings;
  const identity = await readIdentity(dataDir);
  // Another node's data folder is in no danger of being converted, because opening it fails first.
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
      // Connect back to the address that the peer announced. It may have moved, and may be waiting for our handshake.
      if (missing.delete(peer)) tcp.link(peer, raft);
      if (hasMajority()) accepted.abort();
    },
  });
  try {
    for (const peer of missing) {
      const address = parseAddress(configuration.addresses?.[peer] ?? '');
      if (address) tcp.link(peer, address);
    }
    const ended = AbortSignal.any([signal, accepted.signal]);
    if (!ended.aborted) await once(ended, 'abort');
    signal.throwIfAborted();
  } finally {
    await tcp.close();
  }
}

function waitingText({ id, dataDir }: NodeSettings, others: readonly NodeId[]): string {
  return (
    `${id} has data of an older version in ${dataDir}, and converts it only when a majority of the ` +
    `cluster runs this version: stop the others (${others.join(', ')}) and start them with this ` +
    'version, or stop this node and start it with the old one'
  );
}
