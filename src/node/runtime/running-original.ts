/**
 * Refuses to run a copy of a member's data beside that member. Both have the same store id, so the peers would take the
 * copy for the member at a new address, and count the votes of both as its own.
 */

import { LetoError } from '../../core/base/index.ts';
import { formatAddress, type NodeSettings, parseAddress } from '../../core/control/index.ts';
import type { Configuration } from '../../core/raft/index.ts';
import { isMemberAt } from '../transport/index.ts';

/**
 * Call before the node opens its Raft port, which its recorded address may be another name for.
 * @throws {LetoError} LETO_NODE_STATE if the node has a new address, and a node with its id answers at the old one
 */
export async function checkNoOriginalRuns(
  { id, clusterId, advertised, tls, dataDir }: NodeSettings,
  { addresses }: Configuration,
): Promise<void> {
  const recorded = Object.entries(addresses ?? {}).find(([member]) => member === id)?.[1] ?? '';
  const address = parseAddress(recorded);
  if (!address || !advertised || recorded === formatAddress(advertised.raft)) return;
  if (!(await isMemberAt(address, tls, clusterId, id))) return;
  const message =
    `${id} of this cluster already runs at ${recorded}, so ${dataDir} is a copy or a former folder; to move ${id}, ` +
    'stop it and copy its folder again; to start a second cluster with the same keys, use -backup and -restore';
  throw new LetoError('LETO_NODE_STATE', message);
}
