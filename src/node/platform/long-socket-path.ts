/** Connects to a Unix socket whose path may be too long for a socket's address. */

import { closeSync, existsSync, openSync } from 'node:fs';
import { connect, Socket } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { fitsSocket } from './local-socket.ts';

/** Where Linux shows the descriptors of this process. That of a folder is a short path to the folder. */
const descriptorsFolder = '/proc/self/fd';

export function canConnectAt(path: string): boolean {
  return fitsSocket(path) || existsSync(descriptorsFolder);
}

/** A failure is an error of the socket, as with `connect`. */
export function connectAt(path: string): Socket {
  if (fitsSocket(path)) return connect({ path });
  try {
    const folder = openSync(dirname(path), 'r');
    const short = join(descriptorsFolder, String(folder), basename(path));
    return connect({ path: short }).once('close', () => closeSync(folder));
  } catch (error) {
    return new Socket().destroy(error as Error);
  }
}
