/**
 * Translates the command line of goraft's raftd, `-h host -p port folder`, into `leto` flags. raftd takes one port and
 * no id, so the other two ports and the node id are derived deterministically.
 */

import { badOption } from '../../../core/base/index.ts';
import { formatAddress, parseAddress, portMax, shownWord } from '../../../core/control/index.ts';
import { type FlagValues, folderArgument, raftdPorts } from './flags.ts';

const idLengthMax = 64;

/** Flags that stop `leto <folder>` from being read as a command line for raftd, goraft's example server. */
const otherStyleFlags = ['id', 'node', 'listen', 'http'];

/** True if the command line has the style of raftd, goraft's example server: `[-h host] [-p port] folder`. */
export function isRaftdStyle(flags: FlagValues): boolean {
  if (flags.has('p') || flags.has('h')) return true;
  return flags.has(folderArgument) && !otherStyleFlags.some((name) => flags.has(name));
}

/**
 * Adds the id, folder and addresses implied by a command line in the style of goraft's raftd. Explicit flags win.
 * `storedId` is the node id found in an existing data folder.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function withRaftdFlags(flags: FlagValues, storedId: string | null): FlagValues {
  if (!isRaftdStyle(flags)) return flags;
  if (flags.has('http')) throw badOption('-p and -h set the same as -http; give only one of them');
  const [host, port] = [hostOf(flags), portOf(flags)];
  const at = (offset: number) => formatAddress({ host, port: port + offset });
  // With --node, plan.ts derives the node's settings from --cluster, so the port flag -p sets only the HTTP address.
  if (flags.has('node')) return new Map([['http', at(0)], ...flags]);
  const name = host === loopback ? 'node' : host.replace(/[^A-Za-z0-9_-]/g, '-');
  const invented = `${name}-${port}`.slice(-idLengthMax);
  return new Map([
    ['id', storedId ?? invented],
    // Without -id, the data folder is named after the host and port. With -id it keeps its usual default. Otherwise,
    // adding the port flag -p to an existing node's command line would point it at a new, empty folder.
    ...(flags.has('id') ? [] : [['raftdir', invented] as const]),
    ['http', at(0)],
    ['listen', at(raftdPorts.listenOffset)],
    ['raftbind', at(raftdPorts.raftOffset)],
    ...flags,
  ]);
}

/** Used in place of `localhost`, which may resolve to ::1, where clients of 127.0.0.1 would not find the node. */
const loopback = '127.0.0.1';

function hostOf(flags: FlagValues): string {
  const text = flags.get('h') ?? 'localhost';
  if (text.toLowerCase() === 'localhost') return loopback;
  const address = parseAddress(`${text}:1`) ?? parseAddress(`[${text}]:1`);
  if (address && !/^[^:]*:\d*$/.test(text)) return address.host;
  throw badOption(
    `-h is "${shownWord(text)}"; it must be a host name or an IP address, with the port in -p`,
  );
}

function portOf(flags: FlagValues): number {
  const text = flags.get('p') ?? `${raftdPorts.http}`;
  const highest = portMax - raftdPorts.raftOffset;
  const port = /^\d+$/.test(text) ? Number(text) : 0;
  if (port >= 1 && port <= highest) return port;
  throw badOption(
    `-p is "${shownWord(text)}"; it must be a port from 1 to ${highest}, as in -p 4001`,
  );
}
