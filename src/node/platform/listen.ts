/** Starts a TCP server, for every kind of port that a node listens on. */

import { once } from 'node:events';
import { type AddressInfo, connect, type Server } from 'node:net';
import { networkInterfaces } from 'node:os';
import { badOption, LetoError } from '../../core/base/index.ts';
import { isMacOs, isWindows } from './system.ts';

interface ListenOptions {
  readonly host: string;
  /** The port, or 0 for any free port. */
  readonly port: number;
  /** The command-line flag that sets the port, for error messages. */
  readonly flag: string;
}

/**
 * Waits until the server listens, and returns its port.
 * @throws {LetoError} LETO_PORT_TAKEN, or LETO_BAD_OPTION when the address cannot be listened on
 */
export async function listen(server: Server, options: ListenOptions): Promise<number> {
  try {
    await startListening(server, options);
  } catch (error) {
    throw listenError(error as NodeJS.ErrnoException, options);
  }
  // Ignore accept errors: running out of file descriptors loses that connection, but the server keeps listening.
  server.on('error', () => {});
  return (server.address() as AddressInfo).port;
}

/** A port of this machine that has not answered by then is taken to be free. */
const probeMsMax = 500;

/**
 * Listens as Linux does. Windows and macOS let one program listen on 127.0.0.1 while another has the same port of
 * 0.0.0.0, and give local clients to the first. So there, a port that already answers counts as taken. Trying to bind
 * 0.0.0.0 would also tell, but makes the firewall ask the user.
 * @throws the error of the system, such as EADDRINUSE
 */
export async function startListening(
  server: Server,
  { host, port }: Omit<ListenOptions, 'flag'>,
  sharesPorts = isWindows || isMacOs,
): Promise<void> {
  const local = sharesPorts && port !== 0 ? localAddressOf(host) : null;
  if (local !== null && (await answers(local, port)))
    throw Object.assign(new Error(`port ${port} is in use`), { code: 'EADDRINUSE' });
  await once(server.listen({ host, port }), 'listening');
}

/** Returns the address at which a client on this machine reaches `host`. Null if `host` is not this machine's. */
function localAddressOf(host: string): string | null {
  if (['0.0.0.0', '::', 'localhost'].includes(host)) return '127.0.0.1';
  if (host === '127.0.0.1') return host;
  const own = Object.values(networkInterfaces()).flat();
  return own.some((each) => each?.address === host) ? host : null;
}

async function answers(host: string, port: number): Promise<boolean> {
  const socket = connect({ host, port });
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(probeMsMax) });
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}

function listenError(error: NodeJS.ErrnoException, { host, port, flag }: ListenOptions): LetoError {
  const why = whyPortIsTaken(port, error.code);
  if (why !== null) return new LetoError('LETO_PORT_TAKEN', `${why}; choose another ${flag}`);
  return badOption(`cannot listen on ${host}:${port} (${error.code}); choose another ${flag}`);
}

export function whyPortIsTaken(port: number, code: string | undefined): string | null {
  if (code === 'EADDRINUSE') return `port ${port} is in use by another program`;
  // Windows has no privileged ports. Hyper-V, WSL and Docker reserve ranges, which change with each boot.
  if (code === 'EACCES' && isWindows)
    return `port ${port} is reserved by Windows or by another program`;
  return null;
}
