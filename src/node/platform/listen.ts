/** Starts a TCP server, for every kind of port that a node listens on. */

import { once } from 'node:events';
import type { AddressInfo, Server } from 'node:net';
import { badOption, LetoError } from '../../core/base/index.ts';
import { isWindows } from './system.ts';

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
  const { host, port } = options;
  server.listen({ host, port });
  try {
    await once(server, 'listening');
  } catch (error) {
    throw listenError(error as NodeJS.ErrnoException, options);
  }
  // Ignore accept errors: running out of file descriptors loses that connection, but the server keeps listening.
  server.on('error', () => {});
  return (server.address() as AddressInfo).port;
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
