/**
 * Keeps a first node that has lost its data from founding a second cluster. Without `-init`, its flags are the same in both
 * cases, and only its old peers can tell them apart: they keep dialling it by its id. So it listens for them before it
 * serves, and stops if one calls later.
 *
 * The file `founder.json` marks the data of such a node. Other nodes ignore these calls, or a forgotten node could stop
 * the cluster that was restored in its place.
 */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { jsonFields, LetoError } from '../../core/base/index.ts';
import { formatAddress, type NodeSettings } from '../../core/control/index.ts';
import { isMissing } from '../platform/index.ts';
import { databaseName, replaceFile } from '../storage/index.ts';
import { backoffMsMax, type Hello, TcpTransport } from '../transport/index.ts';
import { noClientPorts, toTcpOptions } from './tcp-options.ts';

const formatVersion = 1;
/** Long enough for a running peer to dial twice, and to finish a handshake. */
const listenMs = 3 * backoffMsMax;

/** A `disputed` founder has been called by an old peer since it last listened for them. */
export type FounderState = 'undisputed' | 'disputed';

/** Returns null unless the node in `folder` has founded its cluster by itself. */
export async function readFounderState(folder: string): Promise<FounderState | null> {
  const text = await readFile(markPath(folder), 'utf8').catch((error) =>
    isMissing(error) ? null : '',
  );
  if (text === null) return null;
  return jsonFields(text).state === 'undisputed' ? 'undisputed' : 'disputed';
}

export function writeFounderState(folder: string, state: FounderState): Promise<void> {
  return replaceFile(markPath(folder), `${JSON.stringify({ formatVersion, state })}\n`);
}

function markPath(folder: string): string {
  return join(folder, databaseName, 'founder.json');
}

/**
 * Listens on the Raft port for a moment. `storeId` is null for a node without data.
 * @throws {LetoError} LETO_NODE_STATE when an old peer calls, or as `listen` does
 * @throws the reason of `signal` when that is aborted
 */
export async function listenForOldPeers(
  settings: NodeSettings,
  storeId: string | null,
  signal: AbortSignal,
): Promise<void> {
  const called = new AbortController();
  const claim = () => ({ isBlank: true, isAwaitingClaim: false });
  const options = { ...toTcpOptions(settings, noClientPorts, claim), storeId };
  const tcp = await TcpTransport.listen(options, {
    onMessage: () => {},
    onPeerLost: () => {},
    onMistaken: (hello) => called.abort(oldPeerError(settings, hello, storeId !== null)),
  });
  const ended = AbortSignal.any([signal, called.signal]);
  await setTimeout(listenMs, null, { signal: ended }).catch(() => {});
  await tcp.close();
  ended.throwIfAborted();
}

export function oldPeerError(
  { id, dataDir }: NodeSettings,
  { from, advertisedAddresses }: Hello,
  hasData: boolean,
): LetoError {
  const resp = advertisedAddresses?.resp;
  const member = resp ? formatAddress(resp) : `the -listen address of ${from}`;
  const message =
    `${from} calls this node as the member ${id} of its cluster, but ${dataDir} holds ` +
    `${hasData ? 'another cluster, which this node founded' : 'no data'}; choose the -raftdir that holds the data of ` +
    `${id}, or, if that is lost, send LEAVE ${id} to ${member} and start this node with -join ${member}` +
    `${hasData ? ' on an empty folder' : ''}; to run a separate cluster here, stop ${from} and its peers first`;
  return new LetoError('LETO_NODE_STATE', message);
}
