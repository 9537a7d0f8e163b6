/** Translates a node's settings into options for its Raft port over TCP. */

import type { Address, NodePorts, NodeSettings } from '../../core/control/index.ts';
import { allRuleSets } from '../../core/kv/index.ts';
import type { AdvertisedAddresses, TcpTransportOptions } from '../transport/index.ts';

/** The ports for clients; null for a port that is not open. */
type ClientPorts = { readonly respPort: number | null } & Pick<NodePorts, 'httpPort'>;

/** The ports of a node that does not serve clients yet. */
export const noClientPorts: ClientPorts = { respPort: null, httpPort: null };

/**
 * The rule set of 0.7.0, the oldest release that may be a peer. 0.6.0 has the same protocol version, but could not log in
 * to forward commands.
 */
export const peerRuleSetMin = 7;

export function toTcpOptions(
  settings: NodeSettings,
  ports: ClientPorts,
  historyClaim: TcpTransportOptions['historyClaim'],
  currentRuleSet = () => peerRuleSetMin,
): TcpTransportOptions {
  const { id, clusterId, raftHost: host, raftPort: port, portFlags } = settings;
  const advertisedAddresses = toAdvertisedAddresses(settings, ports);
  return {
    id,
    clusterId,
    host,
    port,
    advertisedAddresses,
    historyClaim,
    ruleSetMin: () => Math.max(peerRuleSetMin, currentRuleSet()),
    ruleSetMax: allRuleSets.length,
    flag: portFlags.raft,
    // Pass `settings` itself instead of a copy, so that the transport sees TLS certificates that are renewed later.
    protection: settings,
  };
}

function toAdvertisedAddresses(
  { advertised }: NodeSettings,
  { respPort, httpPort }: ClientPorts,
): AdvertisedAddresses | null {
  if (!advertised) return null;
  const { raft, respHost, httpHost } = advertised;
  return { raft, resp: addressAt(respHost, respPort), http: addressAt(httpHost, httpPort) };
}

function addressAt(host: string, port: number | null): Address | null {
  return port === null ? null : { host, port };
}
