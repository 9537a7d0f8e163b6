/**
 * A local socket, addressed by path, that only this user's programs can use. It is a Unix socket or, on Windows, a
 * named pipe whose name is stored in the file at that path (secret-pipe.ts).
 */

import { once } from 'node:events';
import { chmod } from 'node:fs/promises';
import { connect, type Server, type Socket } from 'node:net';
import { privateMode } from './file-privacy.ts';
import { connectToPipe, listenOnPipe, newPipeName } from './secret-pipe.ts';
import { codeOf, isWindows } from './system.ts';
import { isMissing } from './system-errors.ts';

/** The longest socket path that works on every Unix system. */
export const socketPathBytesMax = 103;

export function fitsSocket(path: string): boolean {
  return isWindows || Buffer.byteLength(path) <= socketPathBytesMax;
}

/**
 * Listens at `path`, and passes connections from this OS user to `accept`. Resolves to a function that closes the
 * server and deletes the path, or to null if another server, running or killed, has already created the path.
 * @throws any other system error
 */
export async function listenLocally(
  server: Server,
  path: string,
  accept: (socket: Socket) => void,
): Promise<(() => void) | null> {
  if (isWindows) return listenOnPipe(server, { path, pipe: newPipeName() }, accept);
  try {
    await once(server.listen(path), 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return null;
    throw error;
  }
  server.on('connection', accept);
  await chmod(path, privateMode);
  return () => server.close();
}

/**
 * Connects to the socket at `path`. Resolves to null if its server is gone: the path is missing or refuses to connect.
 * @throws any other system error, such as denied access, in which case the server may still be running
 */
export async function connectLocally(path: string): Promise<Socket | null> {
  try {
    return await openSocket(path).catch((error) => {
      // Retry once: a server that is shutting down resets the connections that it has not accepted yet.
      if (codeOf(error) === 'ECONNRESET') return openSocket(path);
      throw error;
    });
  } catch (error) {
    if (isMissing(error) || codeOf(error) === 'ECONNREFUSED') return null;
    throw error;
  }
}

async function openSocket(path: string): Promise<Socket> {
  if (isWindows) return connectToPipe(path);
  const socket = connect(path);
  await once(socket, 'connect');
  return socket;
}
