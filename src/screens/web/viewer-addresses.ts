/** Finds the addresses at which other devices reach the page. */

import { networkInterfaces } from 'node:os';
import { type Address, formatAddress, isLoopback, isWildcard } from '../../core/control/index.ts';

export interface ViewerAddresses {
  /** The URLs for viewers, with the one most likely to work first. */
  readonly addresses: readonly string[];
  /** False if the URLs only work on this computer. */
  readonly isReachable: boolean;
}

/** The interfaces of containers, virtual machines and VPNs, which the phones in a room are not on. */
const virtualInterface =
  /^(?:docker|br-|bridge|veth|virbr|vmnet|vmware|vbox|virtualbox|u?tun|tap|wg|tailscale|zt)/i;

/** Returns the URLs for read-only viewers. `host` is as the user gave it, and `bound` is the listening address. */
export function viewerAddresses(
  host: string,
  bound: Address,
  token: string,
  interfaces = networkInterfaces,
): ViewerAddresses {
  const outward = isWildcard(bound) ? outwardHosts(interfaces()) : [host];
  const hosts = outward.length > 0 ? outward : ['127.0.0.1'];
  return {
    addresses: hosts.map((host) => `http://${formatAddress({ ...bound, host })}/#${token}`),
    isReachable: outward.length > 0 && !isLoopback(bound),
  };
}

function outwardHosts(interfaces: ReturnType<typeof networkInterfaces>): string[] {
  const rankOf = (name: string) => Number(virtualInterface.test(name));
  return Object.entries(interfaces)
    .sort(([one], [other]) => rankOf(one) - rankOf(other))
    .flatMap(([, addresses = []]) => addresses)
    .filter(
      ({ family, internal, address }) =>
        family === 'IPv4' && !internal && !address.startsWith('169.254.'),
    )
    .map(({ address }) => address);
}
