/**
 * Translates the command line of raftd, `-h host -p port folder`, into the flags of `leto`. raftd has one
 * port and invents a name, so the other two ports and the id are derived, the same way at every start.
 */

import { badOption } from '../../../core/base/index.js';
import { formatAddress, parseAddress } from '../../../core/control/index.js';
import { type FlagValues, folderArgument, raftdPorts } from './flags.js';

const portMax = 65_535;
const idLengthMax = 64;

/** Flags that say who the node is, or where it listens, in the terms of Leto or goraft. */
const otherStyleFlags = ['id', 'node', 'listen', 'http'];

/** True when the node takes its id from its data, or invents one, unless -id names it. */
export function isRaftdStyle(flags: FlagValues): boolean {
  if (flags.has('p') || flags.has('h')) return true;
  return flags.has(folderArgument) && !otherStyleFlags.some((name) => flags.has(name));
}

/**
 * Adds the flags that raftd's imply; those that were given stay. `storedId` is the id in the node's data.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function withRaftdFlags(flags: FlagValues, storedId: string | null): FlagValues {
  if (!isRaftdStyle(flags)) return flags;
  if (flags.has('http')) throw badOption('-p and -h set the same as -http; give only one of them');
  const [host, port] = [hostOf(flags), portOf(flags)];
  const at = (offset: number) => formatAddress({ host, port: port + offset });
  // A static cluster has its own rules for the rest.
  if (flags.has('node')) return new Map([['http', at(0)], ...flags]);
  const name = host === loopback ? 'node' : host.replace(/[^A-Za-z0-9_-]/g, '-');
  const invented = `${name}-${port}`.slice(-idLengthMax);
  return new Map([
    ['id', storedId ?? invented],
    // Adding -p to a command line with -id must not move the node away from its data.
    ...(flags.has('id') ? [] : [['raftdir', invented] as const]),
    ['http', at(0)],
    ['listen', at(raftdPorts.listenOffset)],
    ['raftbind', at(raftdPorts.raftOffset)],
    ...flags,
  ]);
}

/** `localhost` may resolve to ::1 first, where clients of 127.0.0.1 would not find the node. */
const loopback = '127.0.0.1';

function hostOf(flags: FlagValues): string {
  const text = flags.get('h') ?? 'localhost';
  if (text.toLowerCase() === 'localhost') return loopback;
  const address = parseAddress(`${text}:1`) ?? parseAddress(`[${text}]:1`);
  if (address && !/^[^:]*:\d*$/.test(text)) return address.host;
  throw badOption(`-h is "${text}"; it must be a host name or an IP address, with the port in -p`);
}

function portOf(flags: FlagValues): number {
  const text = flags.get('p') ?? `${raftdPorts.http}`;
  const highest = portMax - raftdPorts.raftOffset;
  const port = /^\d+$/.test(text) ? Number(text) : 0;
  if (port >= 1 && port <= highest) return port;
  throw badOption(`-p is "${text}"; it must be a port from 1 to ${highest}, as in -p 4001`);
}
