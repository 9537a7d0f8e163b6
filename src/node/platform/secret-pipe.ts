/**
 * A named pipe of Windows in the role of a Unix socket. Any user can list and open pipes, and Node cannot set
 * their permissions. So a file holds the pipe's name and a secret, which a client must send first, and the
 * permissions of that file's folder decide who gets in.
 */

import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { unlinkSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { connect, type Server, type Socket } from 'node:net';
import { privateMode } from './file-privacy.ts';

const secretCharacters = 64;
/** How long a client may take to send the secret. */
const secretMsMax = 5000;

/** Returns a name for a Windows named pipe. It is random, so that no other user can take it first. */
export function newPipeName(): string {
  return `\\\\.\\pipe\\leto-cluster-${randomBytes(16).toString('hex')}`;
}

/** Listens on a named pipe, and writes its name and access secret to a new file `path`. Null if the file exists. */
export async function listenOnPipe(
  server: Server,
  { path, pipe }: { readonly path: string; readonly pipe: string },
  accept: (socket: Socket) => void,
): Promise<(() => void) | null> {
  const secret = randomBytes(secretCharacters / 2).toString('hex');
  const onConnection = (socket: Socket) => awaitSecret(socket, Buffer.from(secret), accept);
  await once(server.on('connection', onConnection).listen(pipe), 'listening');
  try {
    await writeFile(path, secret + pipe, { flag: 'wx', mode: privateMode });
  } catch (error) {
    await once(server.off('connection', onConnection).close(), 'close');
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return null;
    throw error;
  }
  return () => {
    server.close();
    try {
      unlinkSync(path);
    } catch {
      // The next server to use this path will find the file stale, and delete it.
    }
  };
}

function awaitSecret(socket: Socket, secret: Buffer, accept: (socket: Socket) => void): void {
  const timer = setTimeout(() => socket.destroy(), secretMsMax);
  const onReadable = () => {
    const given: Buffer | null = socket.read(secret.length);
    if (given === null) return;
    clearTimeout(timer);
    socket.off('readable', onReadable);
    if (given.length === secret.length && timingSafeEqual(given, secret)) accept(socket);
    else socket.destroy();
  };
  socket.on('readable', onReadable).on('error', () => {});
  socket.once('close', () => clearTimeout(timer));
}

export async function connectToPipe(path: string): Promise<Socket> {
  const text = await readFile(path, 'utf8');
  if (text.length <= secretCharacters) throw new Error('the file names no pipe');
  const socket = connect({ path: text.slice(secretCharacters) });
  await once(socket, 'connect');
  socket.write(text.slice(0, secretCharacters));
  return socket;
}
